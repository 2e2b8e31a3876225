// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/saved.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "vm/definition/portable.h"

#define BEGIN "<!-- Saved by vmtwin on "
#define ADVICE "While the VM runs, change it by virsh edit; while it is off, here or by virsh edit."
#define END "-->\n"
#define EMPTY "%" /* as a word */
#define DISKS_MAX 1024

/* ---- words in an XML comment: neither "--" nor blanks may be in them ------------------------- */

static void put_word(FILE *out, const char *word)
{
	if (!word[0])
		fputs(EMPTY, out);
	for (const char *c = word; *c; c++) {
		bool second = *c == '-' && c > word && c[-1] == '-';
		if (*c == '%' || second || (unsigned char)*c <= ' ' || *c == 0x7f)
			fprintf(out, "%%%02x", (unsigned char)*c);
		else
			fputc(*c, out);
	}
}

static bool take_word(char out[VT_PATH_MAX], const char *text, size_t len)
{
	size_t n = 0;
	for (size_t i = 0; i < len; i++) {
		unsigned byte = (unsigned char)text[i];
		if (byte == '%' &&
		    (i + 2 >= len || sscanf(text + i + 1, "%2x", &byte) != 1 || byte == 0))
			return false;
		if (text[i] == '%')
			i += 2;
		if (n == VT_PATH_MAX - 1)
			return false;
		out[n++] = (char)byte;
	}
	out[n] = '\0';
	return n > 0;
}

/*
 * Reads the next word of a line, which may be EMPTY. Returns false if there is none, or it does not
 * fit.
 */
static bool next_word(const char **at, char *out, size_t cap)
{
	char word[VT_PATH_MAX] = "";
	const char *text = *at + (**at == ' ');
	size_t len = strcspn(text, " \n");
	*at = text + len;
	bool empty = len == 1 && text[0] == EMPTY[0];
	if ((!empty && !take_word(word, text, len)) || strlen(word) >= cap)
		return false;
	memcpy(out, word, strlen(word) + 1);
	return true;
}

static void put_line(FILE *out, const char *const *words)
{
	for (; *words; words++) {
		put_word(out, *words);
		fputc(words[1] ? ' ' : '\n', out);
	}
}

/* ---- the comment ----------------------------------------------------------------------------- */

static const char *last_comment(const char *text)
{
	const char *found = NULL;
	for (const char *at = strstr(text, BEGIN); at; at = strstr(at + 1, BEGIN))
		found = at;
	return found;
}

static const char *const writers[] =
    {[VM_WRITER_NONE] = "unused", [VM_WRITER_UNKNOWN] = "written", [VM_WRITER_OTHER] = "others"};

struct vm_unused *vm_saved_add(struct vm_saved *saved)
{
	if (saved->unused_count == saved->unused_room) {
		saved->unused_room = saved->unused_room ? saved->unused_room * 2 : 16;
		saved->unused = g_renew(struct vm_unused, saved->unused, saved->unused_room);
	}
	struct vm_unused *u = &saved->unused[saved->unused_count++];
	memset(u, 0, sizeof *u);
	return u;
}

const struct vm_disk *vm_saved_disk(const struct vm_saved *saved, const char *target)
{
	for (unsigned i = 0; i < saved->disk_count; i++)
		if (strcmp(saved->disk[i].target, target) == 0)
			return &saved->disk[i];
	return NULL;
}

struct vm_disk *vm_saved_add_disk(struct vm_saved *saved, const char *target)
{
	const struct vm_disk *known = vm_saved_disk(saved, target);
	if (known)
		return &saved->disk[known - saved->disk];
	size_t count = saved->disk_count + 1;
	if (count > DISKS_MAX)
		return NULL;
	saved->disk = g_renew(struct vm_disk, saved->disk, count);
	struct vm_disk *d = &saved->disk[saved->disk_count++];
	memset(d, 0, sizeof *d);
	snprintf(d->target, sizeof d->target, "%s", target);
	return d;
}

bool vm_states_have(const struct vm_states *states, const char *path)
{
	for (unsigned i = 0; i < states->count; i++)
		if (strcmp(states->path[i], path) == 0)
			return true;
	return false;
}

void vm_states_add(struct vm_states *states, const char *path)
{
	if (path[0] == '/' && strlen(path) < VT_PATH_MAX && states->count < VM_STATES_MAX &&
	    !vm_states_have(states, path))
		memcpy(states->path[states->count++], path, strlen(path) + 1);
}

void vm_saved_free(struct vm_saved *saved)
{
	g_clear_pointer(&saved->disk, g_free);
	g_clear_pointer(&saved->unused, g_free);
	saved->disk_count = saved->unused_count = saved->unused_room = 0;
}

static bool take_unused(struct vm_saved *saved, const char *line, size_t len)
{
	int at = 0;
	int64_t sec = 0;
	uint64_t size = 0;
	long nsec = 0;
	char word[8], path[VT_PATH_MAX];
	unsigned writer = 0;
	if (sscanf(line, "%7[a-z] %" SCNd64 ".%9ld %" SCNu64 " %n", word, &sec, &nsec, &size,
		   &at) != 4 ||
	    at <= 0 || (size_t)at >= len || !take_word(path, line + at, len - (size_t)at))
		return false;
	while (writer <= VM_WRITER_OTHER && strcmp(word, writers[writer]) != 0)
		writer++;
	if (writer > VM_WRITER_OTHER)
		return false;
	struct vm_unused *u = vm_saved_add(saved);
	*u = (struct vm_unused){.written = {.tv_sec = sec, .tv_nsec = nsec},
				.size = size,
				.writer = (enum vm_writer)writer};
	snprintf(u->path, sizeof u->path, "%s", path);
	return true;
}

static void take_disk(struct vm_saved *saved, const char *at)
{
	struct vm_disk d = {.target = ""};
	bool whole = next_word(&at, d.target, sizeof d.target) &&
		     next_word(&at, d.image, sizeof d.image) &&
		     next_word(&at, d.format, sizeof d.format) &&
		     next_word(&at, d.outside, sizeof d.outside);
	if (!whole)
		return;
	struct vm_disk *entry = vm_saved_add_disk(saved, d.target);
	if (entry)
		*entry = d;
}

static void take_undefined(struct vm_saved *saved, const char *target)
{
	for (unsigned i = 0; i < saved->disk_count; i++)
		saved->disk[i].undefined |= strcmp(saved->disk[i].target, target) == 0;
}

/* Lines of a later release are ignored. */
static void take_line(struct vm_saved *saved, const char *line, size_t len)
{
	char key[16], word[VT_PATH_MAX];
	const char *at = line;
	if (!next_word(&at, key, sizeof key))
		return;
	if (strcmp(key, "off") == 0)
		saved->off = true;
	else if (strcmp(key, "generation") == 0)
		saved->generation = (unsigned)strtoul(at, NULL, 10) & INT32_MAX;
	else if (strcmp(key, "disk") == 0)
		take_disk(saved, at);
	else if (strcmp(key, "undefined") == 0 && next_word(&at, word, sizeof word))
		take_undefined(saved, word);
	else if (strcmp(key, "state") == 0 && next_word(&at, word, sizeof word))
		vm_states_add(&saved->states, word);
	else if (strcmp(key, "former") == 0 && next_word(&at, saved->former, sizeof saved->former))
		saved->former_sum = strtoull(at, NULL, 16);
	else
		take_unused(saved, line, len);
}

uint64_t vm_saved_sum(const char *xml)
{
	return XXH3_64bits(xml, strlen(xml));
}

uint64_t vm_saved_portable_sum(const char *xml)
{
	g_autofree char *portable = vm_portable(xml);
	return vm_saved_sum(portable);
}

bool vm_saved_had_sum(const char *xml, uint64_t sum)
{
	return vm_saved_sum(xml) == sum || vm_saved_portable_sum(xml) == sum;
}

void vm_saved_parse(const char *text, struct vm_saved *out)
{
	uint64_t sum = 0;
	char host[VT_PATH_MAX] = "", word[256];
	*out = (struct vm_saved){.xml_len = strlen(text)};
	const char *line = last_comment(text);
	if (!line || sscanf(line, BEGIN "%255[^ ] (%16" SCNx64 ")", word, &sum) != 2 ||
	    !take_word(host, word, strlen(word)))
		return;
	snprintf(out->host, sizeof out->host, "%.*s", VT_HOST_NAME_MAX, host);
	out->sum = sum;
	out->xml_len = (size_t)(line - text);
	const char *next = NULL;
	for (line = strchr(line, '\n'); line && strcmp(line, "\n" END) != 0; line = next) {
		next = strchr(++line, '\n');
		if (next)
			take_line(out, line, (size_t)(next - line));
	}
	out->intact = line && sum == XXH3_64bits(text, out->xml_len);
}

static char *print(const char *xml, const struct vm_saved *saved)
{
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	if (!out)
		return NULL;
	fprintf(out, "%s" BEGIN, xml);
	put_word(out, saved->host);
	fprintf(out, " (%016" PRIx64 ").\n" ADVICE "\n", vm_saved_sum(xml));
	if (saved->generation)
		fprintf(out, "generation %u\n", saved->generation);
	if (saved->off)
		fputs("off\n", out);
	if (saved->former[0]) {
		fputs("former ", out);
		put_word(out, saved->former);
		fprintf(out, " %016" PRIx64 "\n", saved->former_sum);
	}
	for (unsigned i = 0; i < saved->disk_count; i++) {
		const struct vm_disk *d = &saved->disk[i];
		put_line(out, (const char *[]){"disk", d->target, d->image, d->format, d->outside,
					       NULL});
		if (d->undefined)
			put_line(out, (const char *[]){"undefined", d->target, NULL});
	}
	for (unsigned i = 0; i < saved->states.count; i++)
		put_line(out, (const char *[]){"state", saved->states.path[i], NULL});
	for (unsigned i = 0; i < saved->unused_count; i++) {
		const struct vm_unused *u = &saved->unused[i];
		fprintf(out, "%s %" PRId64 ".%09ld %" PRIu64 " ", writers[u->writer],
			(int64_t)u->written.tv_sec, u->written.tv_nsec, u->size);
		put_word(out, u->path);
		fputc('\n', out);
	}
	fputs(END, out);
	bool failed = ferror(out);
	if (fclose(out) != 0 || failed) {
		free(text);
		return NULL;
	}
	return text;
}

char *vm_saved_format(const char *xml, const struct vm_saved *saved)
{
	g_autofree char *portable = vm_portable(xml);
	return print(portable, saved);
}

void vm_saved_host(char out[VT_HOST_NAME_MAX + 1])
{
	struct utsname u;
	bool known = uname(&u) == 0;
	snprintf(out, VT_HOST_NAME_MAX + 1, "%s", known ? u.nodename : "");
}
