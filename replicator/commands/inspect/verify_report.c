// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints the result of `vmtwin verify`, as text with advice or as JSON. */
#include "commands/inspect/verify.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "commands/job/ask.h"
#include "base/text/json.h"

static const char *value(const struct vt_kv *page, long i, const char *name)
{
	char key[32];
	snprintf(key, sizeof key, "f%ld.%s", i, name);
	return daemon_word(page, key);
}

/* ---- JSON ---- */

/* Values that the worker has not sent are left out. */
static void add_text(struct json_object *to, const char *key, const char *text)
{
	if (text[0])
		vt_json_text(to, key, text);
}

static void add_number(struct json_object *to, const char *key, const char *digits)
{
	if (digits[0] && digits[strspn(digits, "0123456789")] == '\0')
		vt_json_number(to, key, strtoull(digits, NULL, 10));
}

static void add_result(struct json_object *to, const char *unit, const struct vt_kv *end)
{
	vt_json_text(to, "unit", unit);
	add_text(to, "host", daemon_word(end, "host"));
	add_text(to, "peer", daemon_word(end, "peer"));
	vt_json_bool(to, "complete", strcmp(daemon_word(end, "state"), "done") == 0);
	vt_json_bool(to, "repair", vt_kv_long(end, "repair", 0));
	add_text(to, "text", daemon_word(end, "why"));
	add_number(to, "bytes", daemon_word(end, "bytes"));
	add_number(to, "compared", daemon_word(end, "done"));
	add_number(to, "names", daemon_word(end, "names"));
	add_number(to, "found", daemon_word(end, "found"));
	add_text(to, "kept_in", daemon_word(end, "kept-in"));
	add_text(to, "aside_in", daemon_word(end, "aside-in"));
	vt_json_bool(to, "resync", vt_kv_long(end, "resync", 0));
}

static void add_difference(struct json_object *differences, const struct vt_kv *page, long i,
			   const char *decayed)
{
	struct json_object *to = vt_json_element(differences);
	vt_json_text(to, "file", value(page, i, "file"));
	add_text(to, "kind", value(page, i, "kind"));
	add_number(to, "from", value(page, i, "from"));
	add_number(to, "to", value(page, i, "to"));
	add_text(to, "differs", value(page, i, "differs"));
	add_number(to, "kept", value(page, i, "kept"));
	add_number(to, "aside", value(page, i, "aside"));
	add_text(to, "error", value(page, i, "error"));
	vt_json_bool(to, "repaired", value(page, i, "repaired")[0] == '1');
	add_text(to, "decayed", decayed);
}

/* ---- text ---- */

static void size_text(char *out, size_t cap, const char *bytes)
{
	double size = strtod(bytes, NULL);
	snprintf(out, cap, size < 1e9 ? "%.1f MB" : "%.1f GB", size / (size < 1e9 ? 1e6 : 1e9));
}

static void print_result(const char *unit, const struct vt_kv *end)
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

/* Ends the line of a difference with whether it was repaired. */
static void print_repair_outcome(const struct vt_kv *page, long i)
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

static void print_difference(const struct vt_kv *page, long i)
{
	char file[4200];
	const char *kind = value(page, i, "kind"), *to = value(page, i, "to");
	snprintf(file, sizeof file, "%s", value(page, i, "file"));
	vt_replace_control_chars(file);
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
	print_repair_outcome(page, i);
}

static void print_verdict(const char *decayed)
{
	if (decayed[0])
		printf("    by the hashes of the backups, the copy on %s has decayed\n", decayed);
}

static void print_kept(const char *unit, const char *what, const char *dir, const char *host)
{
	if (dir[0])
		printf("%s kept in %s on %s. To delete them when nobody needs them, run `vmtwin "
		       "verify %s --delete %s` there.\n",
		       what, dir, host, unit, strrchr(dir, '/') ? strrchr(dir, '/') + 1 : dir);
}

static void print_replaced(const char *unit, const struct vt_kv *end, bool has_decayed)
{
	const char *dir = daemon_word(end, "kept-in"), *host = daemon_word(end, "host");
	const char *name = strrchr(dir, '/');
	bool on_both = vt_kv_long(end, "kept-on-both", 0);
	print_kept(unit, "The replaced bytes are", dir, on_both ? "both hosts" : host);
	if (name)
		printf("%s copy on %s was the wrong one, %s the repair back: `vmtwin stop %s`, "
		       "then "
		       "`vmtwin verify %s --undo %s`.\n",
		       has_decayed ? "The" : "If the", host, has_decayed ? "so take" : "take", unit,
		       unit, name + 1);
}

/* Prints why the other host cannot take over now. Returns false if its state is unchanged. */
static bool print_peer_state(const struct vt_kv *end)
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

static void print_next_steps(const char *unit, const struct vt_kv *end,
			     const struct verification_seen *seen)
{
	const char *host = daemon_word(end, "host"), *peer = daemon_word(end, "peer");
	long more = vt_kv_long(end, "found", 0) - vt_kv_long(end, "listed", 0);
	if (vt_kv_long(end, "found", 0) == 0) {
		print_peer_state(end); /* an earlier run may have changed that state */
		return;
	}
	if (more > 0)
		printf("  and %ld more%s\n", more,
		       vt_kv_long(end, "resync", 0) ? "" : ", which were not repaired");
	if (seen->repaired)
		printf("Where content differed, %s received the bytes of %s, because the VM reads "
		       "those.\n",
		       peer, host);
	print_replaced(unit, end, seen->decayed);
	print_kept(unit, "The files that were set aside are", daemon_word(end, "aside-in"), peer);
	if (print_peer_state(end)) {
		if (seen->unread)
			printf("%s cannot read all of its own copy, so neither is whole. Back up "
			       "the VM's data now.\n",
			       host);
		puts("Check the disks and the memory of both hosts.");
		return;
	}
	if (seen->unread) { /* the other copy may have the only good bytes: it must stay */
		printf("%s cannot read all of its copy. If the unit's log says that %s has lost it "
		       "too, restore that data from a backup. Otherwise the copy there may be the "
		       "only good one. "
		       "Move the VM to %s, then replace the disk of %s.\n",
		       host, peer, peer, host);
		return;
	}
	if (seen->names || more > 0)
		printf("If names or attributes differ: they are not repaired. Only then, to have "
		       "%s copy everything again, run `vmtwin discard-fork %s --even-so` on that "
		       "host; its old copy is kept.\n",
		       peer, unit);
	puts("Check the disks and the memory of both hosts.");
}

static void note_kind(struct verification_seen *seen, const struct vt_kv *page, long i)
{
	const char *kind = value(page, i, "kind");
	bool repaired = value(page, i, "repaired")[0] == '1';
	bool is_range = strcmp(kind, "content") == 0 ||
			(strcmp(kind, "unreadable") == 0 && value(page, i, "to")[0]);
	if (repaired)
		seen->repaired |= strcmp(kind, "content") == 0;
	else if (strcmp(kind, "unread") == 0)
		seen->unread = true;
	else if (!is_range)
		seen->names = true;
}

/* ---- both ---- */

void verification_begin(struct verification_report *report, const char *unit,
			const struct vt_kv *end, bool json, time_t begun)
{
	*report = (struct verification_report){.hashes = {unit, daemon_word(end, "peer"), begun}};
	if (!json) {
		print_result(unit, end);
		return;
	}
	report->json = vt_json_begin();
	add_result(report->json, unit, end);
	report->differences = vt_json_array(report->json, "differences");
}

void verification_difference(struct verification_report *report, const struct vt_kv *page, long i)
{
	enum decayed verdict = DECAYED_UNKNOWN;
	if (strcmp(value(page, i, "kind"), "content") == 0)
		verdict = verification_judge(&report->hashes, value(page, i, "file"),
					     strtoull(value(page, i, "from"), NULL, 10));
	const char *decayed = "";
	if (verdict != DECAYED_UNKNOWN)
		decayed = daemon_word(page, verdict == DECAYED_HERE ? "host" : "peer");
	report->seen.decayed |= verdict == DECAYED_HERE;
	note_kind(&report->seen, page, i);
	if (report->json) {
		add_difference(report->differences, page, i, decayed);
		return;
	}
	print_difference(page, i);
	print_verdict(decayed);
}

void verification_end(struct verification_report *report, const char *unit, const struct vt_kv *end)
{
	verification_close_hashes(&report->hashes);
	if (report->json)
		vt_json_end(report->json, stdout);
	else
		print_next_steps(unit, end, &report->seen);
}
