// SPDX-License-Identifier: GPL-2.0-or-later
#include "ctl/verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/text.h"
#include "ctl/ask.h"

static const char *value(const struct vt_kv *page, long i, const char *name)
{
	char key[32];
	snprintf(key, sizeof key, "f%ld.%s", i, name);
	return daemon_word(page, key);
}

/* ---- JSON ---- */

static void put_string(const char *key, const char *text)
{
	printf("\"%s\": \"", key);
	for (const char *s = text; *s;) {
		size_t n = vt_text_bytes(s);
		if (n == 0)
			fputs("\\ufffd", stdout);
		else if (*s == '"' || *s == '\\')
			printf("\\%c", *s);
		else if ((unsigned char)*s < 0x20 || *s == 0x7f)
			printf("\\u%04x", (unsigned)*s);
		else
			fwrite(s, 1, n, stdout);
		s += n ? n : 1;
	}
	putchar('"');
}

static void put_optional(const char *key, const char *text, bool number)
{
	if (!text[0])
		return;
	fputs(", ", stdout);
	if (number)
		printf("\"%s\": %s", key, text);
	else
		put_string(key, text);
}

static void put_begin(const char *unit, const struct vt_kv *end)
{
	bool done = strcmp(daemon_word(end, "state"), "done") == 0;
	putchar('{');
	put_string("unit", unit);
	put_optional("host", daemon_word(end, "host"), false);
	put_optional("peer", daemon_word(end, "peer"), false);
	printf(", \"complete\": %s, \"repair\": %s", done ? "true" : "false",
	       vt_kv_long(end, "repair", 0) ? "true" : "false");
	put_optional("text", daemon_word(end, "why"), false);
	put_optional("bytes", daemon_word(end, "bytes"), true);
	put_optional("compared", daemon_word(end, "done"), true);
	put_optional("names", daemon_word(end, "names"), true);
	put_optional("found", daemon_word(end, "found"), true);
	put_optional("kept_in", daemon_word(end, "kept-in"), false);
	put_optional("aside_in", daemon_word(end, "aside-in"), false);
	printf(", \"resync\": %s", vt_kv_long(end, "resync", 0) ? "true" : "false");
	fputs(", \"differences\": [", stdout);
}

static void put_difference(const struct vt_kv *page, long i)
{
	fputs(i ? ", {" : "{", stdout);
	put_string("file", value(page, i, "file"));
	put_optional("kind", value(page, i, "kind"), false);
	put_optional("from", value(page, i, "from"), true);
	put_optional("to", value(page, i, "to"), true);
	put_optional("differs", value(page, i, "differs"), false);
	put_optional("kept", value(page, i, "kept"), true);
	put_optional("aside", value(page, i, "aside"), true);
	put_optional("error", value(page, i, "error"), false);
	printf(", \"repaired\": %s}", value(page, i, "repaired")[0] == '1' ? "true" : "false");
}

/* ---- text ---- */

static void size_text(char *out, size_t cap, const char *bytes)
{
	double size = strtod(bytes, NULL);
	snprintf(out, cap, size < 1e9 ? "%.1f MB" : "%.1f GB", size / (size < 1e9 ? 1e6 : 1e9));
}

static void tell_result(const char *unit, const struct vt_kv *end)
{
	char size[32];
	const char *found = daemon_word(end, "found"), *host = daemon_word(end, "host"),
		   *peer = daemon_word(end, "peer");
	bool done = strcmp(daemon_word(end, "state"), "done") == 0, none = strcmp(found, "0") == 0;
	size_text(size, sizeof size, daemon_word(end, "done"));
	if (none)
		printf("unit %s: %s on %s and %s (%s, %s names)\n", unit,
		       done ? "both copies are the same" : "no difference so far", host, peer, size,
		       daemon_word(end, "names"));
	else
		printf("unit %s: %s %s between %s and %s%s\n", unit, found,
		       strcmp(found, "1") == 0 ? "difference" : "differences", host, peer,
		       done ? "" : " so far");
}

/* What became of it, behind the difference itself. */
static void tell_fate(const struct vt_kv *page, long i)
{
	const char *kept = value(page, i, "kept"), *error = value(page, i, "error");
	const char *aside = value(page, i, "aside");
	if (value(page, i, "repaired")[0] != '1')
		printf("%s%s%s%s\n", error[0] ? ": " : "", error,
		       aside[0] ? "; set aside as number " : "", aside);
	else if (kept[0])
		printf("; repaired, the replaced bytes are in file %s\n", kept);
	else
		puts("; repaired");
}

static void tell_difference(const struct vt_kv *page, long i)
{
	char file[4200];
	const char *kind = value(page, i, "kind"), *to = value(page, i, "to");
	snprintf(file, sizeof file, "%s", value(page, i, "file"));
	vt_plain(file);
	printf("  %s", file[0] ? file : "the unit's directory");
	unsigned long long from = strtoull(value(page, i, "from"), NULL, 10);
	if (to[0])
		printf(", offset %llu, length %llu", from, strtoull(to, NULL, 10) - from);
	if (strcmp(kind, "content") == 0)
		fputs(": the content differs", stdout);
	else if (strcmp(kind, "missing") == 0)
		printf(": missing on %s", daemon_word(page, "peer"));
	else if (strcmp(kind, "extra") == 0)
		printf(": only on %s", daemon_word(page, "peer"));
	else if (strcmp(kind, "attributes") == 0)
		printf(": different %s", value(page, i, "differs"));
	else
		printf(": cannot be read on %s",
		       daemon_word(page, strcmp(kind, "unread") == 0 ? "host" : "peer"));
	tell_fate(page, i);
}

static void tell_kept(const char *unit, const char *what, const char *dir, const char *host)
{
	if (dir[0])
		printf("%s kept in %s on %s. To delete them when nobody needs them, run `vmtwin "
		       "verify %s --delete %s` there.\n",
		       what, dir, host, unit, strrchr(dir, '/') ? strrchr(dir, '/') + 1 : dir);
}

/* False: the other host's state is as it was. */
static bool tell_state(const struct vt_kv *end)
{
	const char *peer = daemon_word(end, "peer");
	bool resync = vt_kv_long(end, "resync", 0), flawed = vt_kv_long(end, "flawed", 0);
	if (resync)
		printf("A resynchronisation now repairs the rest. %s cannot take over until it is "
		       "green again.\n",
		       peer);
	else if (flawed)
		printf("The rest was not repaired, because %s could not keep what would be "
		       "replaced. It cannot take over. Correct the error above, then run this "
		       "command again.\n",
		       peer);
	return resync || flawed;
}

static void tell_next(const char *unit, const struct vt_kv *end, const struct cv_seen *seen)
{
	const char *host = daemon_word(end, "host"), *peer = daemon_word(end, "peer");
	long more = vt_kv_long(end, "found", 0) - vt_kv_long(end, "listed", 0);
	if (vt_kv_long(end, "found", 0) == 0) {
		tell_state(end); /* of an earlier run */
		return;
	}
	if (more > 0)
		printf("  and %ld more%s\n", more,
		       vt_kv_long(end, "resync", 0) ? "" : ", which were not repaired");
	if (seen->repaired)
		printf("Where content differed, %s received the bytes of %s, because the VM reads "
		       "those.\n",
		       peer, host);
	tell_kept(unit, "The replaced bytes are", daemon_word(end, "kept-in"), host);
	tell_kept(unit, "The files that were set aside are", daemon_word(end, "aside-in"), peer);
	if (tell_state(end)) {
		if (seen->unread)
			printf("%s cannot read all of its own copy, so neither is whole. Back up "
			       "the VM's data now.\n",
			       host);
		puts("Check the disks and the memory of both hosts.");
		return;
	}
	if (seen->unread) { /* the other copy may have the only good bytes: it must stay */
		printf("%s cannot read all of its copy, and that on %s may be the only good one. "
		       "Move the VM to %s, then replace the disk of %s.\n",
		       host, peer, peer, host);
		return;
	}
	/* One of the two workers is of the first release. */
	if (!vt_kv_long(end, "repair", 0) && (seen->content || more > 0))
		printf("To replace differing content of %s by that of %s, which is what the VM "
		       "reads, run `vmtwin verify %s --repair`.\n",
		       peer, host, unit);
	if (seen->names || more > 0)
		printf("If names or attributes differ: they are not repaired. Only then, to have "
		       "%s copy everything again, run `vmtwin discard-fork %s --even-so` on that "
		       "host; its old copy is kept.\n",
		       peer, unit);
	puts("Check the disks and the memory of both hosts.");
}

/* ---- both ---- */

void cv_begin(const char *unit, const struct vt_kv *end, bool json)
{
	if (json)
		put_begin(unit, end);
	else
		tell_result(unit, end);
}

void cv_difference(const struct vt_kv *page, long i, bool json)
{
	if (json)
		put_difference(page, i);
	else
		tell_difference(page, i);
}

void cv_note(struct cv_seen *seen, const struct vt_kv *page, long i)
{
	const char *kind = value(page, i, "kind");
	bool repaired = value(page, i, "repaired")[0] == '1';
	if (strcmp(kind, "unread") == 0)
		seen->unread = true;
	else if (repaired)
		seen->repaired = true;
	else if (strcmp(kind, "content") == 0 ||
		 (strcmp(kind, "unreadable") == 0 && value(page, i, "to")[0])) /* a range */
		seen->content = true;
	else
		seen->names = true;
}

void cv_end(const char *unit, const struct vt_kv *end, const struct cv_seen *seen, bool json)
{
	if (json)
		puts("]}");
	else
		tell_next(unit, end, seen);
}
