// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/conffile.h"

#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/duration.h"
#include "base/conf/plain.h"
#include "base/text/place.h"
#include "base/text/text.h"

char *vt_conf_trim(char *s)
{
	char *end = s;
	for (size_t n; (n = vt_text_blank(s)) > 0;)
		s += n;
	for (char *at = s; *at;) {
		size_t n = vt_text_blank(at);
		at += n ? n : 1;
		end = n ? end : at;
	}
	if (end > s)
		*end = '\0';
	return s;
}

const char *vt_conf_quote_end(const char *text)
{
	if (*text != '"' && *text != '\'')
		return NULL;
	for (const char *end = strchr(text + 1, *text); end; end = strchr(end + 1, *text))
		if (!end[1] || end[1] == ',' || end[1] == ';' || vt_text_blank(end + 1))
			return end;
	return NULL;
}

/* Returns the '#' that begins a comment behind the value, or the end of the text. */
static char *comment_of(char *value, enum vt_conf_kind kind)
{
	unsigned blanks = 1; /* before the character at */
	bool opens = true;   /* a quote at this place opens a quoted word */
	char *at = value;
	while (*at) {
		size_t blank = vt_text_blank(at);
		const char *quote = opens ? vt_conf_quote_end(at) : NULL;
		if (*at == '#' && blanks > 0 &&
		    (kind != VT_CONF_TEXT || blanks > 1 || !at[1] || vt_text_blank(at + 1)))
			break;
		opens = blank || *at == '=';
		if (blank)
			blanks += *at == '\t' ? 2 : 1;
		else
			blanks = 0;
		if (quote)
			at = value + (quote + 1 - value);
		else
			at += blank ? blank : 1;
	}
	return at;
}

/*
 * Turns other kinds of blanks into spaces, except within a word's quotes. In a list, commas become
 * spaces too, and several spaces become one.
 */
static void plain_blanks(char *value, bool list)
{
	char *to = value, last = '\0';
	while (*value) {
		const char *quote =
		    !list && (last == ' ' || last == '=') ? vt_conf_quote_end(value) : NULL;
		for (; quote && value < quote; value++)
			*to++ = *value == '\t' ? ' ' : *value; /* a CIB can't hold a tab */
		size_t blank = list && *value == ',' ? 1 : vt_text_blank(value);
		if (!list || !blank || last != ' ') {
			last = blank ? ' ' : *value;
			*to++ = last;
		}
		value += blank ? blank : 1;
	}
	*to = '\0';
}

/* Returns the value without its comment, its outer quotes and unusual blanks. Works in place. */
static char *meant(char *value, enum vt_conf_kind kind)
{
	if (kind == VT_CONF_AS_IS)
		return value;
	*comment_of(value, kind) = '\0';
	value = vt_conf_trim(value);
	const char *quote = vt_conf_quote_end(value);
	if (quote && !quote[1]) {
		value[quote - value] = '\0';
		value++;
	}
	if (kind == VT_CONF_TEXT)
		return value;
	plain_blanks(value, kind == VT_CONF_LIST);
	return vt_conf_trim(value);
}

static bool count_of(enum vt_conf_kind kind, const char *value, uint64_t *count)
{
	uint64_t ms, unit_ms = kind == VT_CONF_MS ? 1 : 1000;
	if (kind == VT_CONF_MIB)
		return vt_size_parse(value, 1, count);
	if (kind < VT_CONF_MS || !vt_duration_parse(value, unit_ms, &ms))
		return false;
	*count = ms / unit_ms;
	return ms % unit_ms == 0;
}

/* A plain value stays as it is, because the hosts compare hashes of these texts. */
const char *vt_conf_spelling(enum vt_conf_kind kind, const char *value, char out[VT_QUANTITY_TEXT])
{
	uint64_t count;
	uint32_t ms;
	if (!count_of(kind, value, &count))
		return value;
	if (kind == VT_CONF_CIB_TIME) {
		if (vt_time_parse(value, &ms) && !strchr(value, '.'))
			return value;
		return vt_duration_spell(count * 1000, out);
	}
	snprintf(out, VT_QUANTITY_TEXT, "%llu", (unsigned long long)count);
	return value[strspn(value, "0123456789")] ? out : value;
}

const char *vt_conf_quotes(const char *text)
{
	const char *const quotes[] = {"", strchr(text, '"') ? "'" : "\"",
				      strchr(text, '"') ? "\"" : "'"};
	char line[VT_CONF_LINE_MAX];
	for (size_t i = 0; i < sizeof quotes / sizeof quotes[0]; i++) {
		int n = snprintf(line, sizeof line, "%s%s%s", quotes[i], text, quotes[i]);
		if (n >= 0 && n < (int)sizeof line &&
		    strcmp(meant(vt_conf_trim(line), VT_CONF_TEXT), text) == 0)
			return quotes[i];
	}
	return NULL;
}

struct file {
	const char *path;
	unsigned line;
	vt_conf_row_of row_of;
	vt_conf_pair pair; /* NULL: no callback is called */
	void *ctx;
	char hosts[VT_CONF_LINE_MAX];
	const char *source; /* of the line, in the text */
	FILE *rewritten;    /* NULL: not wanted */
	const char *copied; /* the text before this is in rewritten */
};

/* Replaces these bytes of the current line with word in the rewritten text. */
static void rewrite(struct file *f, ptrdiff_t offset, size_t len, const char *word)
{
	const char *from = f->source + offset, *quote = f->rewritten ? vt_conf_quotes(word) : NULL;
	if (!quote)
		return;
	fprintf(f->rewritten, "%.*s%s%s%s", (int)(from - f->copied), f->copied, quote, word, quote);
	f->copied = from + len;
}

/* key and value point into line. */
static int take_typed(struct file *f, const char *line, const char *key, char *value,
		      struct vt_fail *fail)
{
	char name[VT_CONF_LINE_MAX], plain[VT_CONF_LINE_MAX];
	const struct vt_key *row = f->row_of(vt_plain_key(key, f->hosts, name));
	if (!row) {
		if (f->pair)
			return f->pair(f->ctx, f->line, key, meant(value, VT_CONF_WORDS), fail);
		return 0;
	}
	*comment_of(value, row->syntax) = '\0';
	size_t len = strlen(vt_conf_trim(value));
	const char *typed = meant(value, row->syntax);
	rewrite(f, key - line, strlen(key), name);
	if (strcmp(typed, vt_plain_value(row, typed, f->hosts, plain)) != 0)
		rewrite(f, value - line, len, plain);
	if (strcmp(name, "hosts") == 0)
		strcpy(f->hosts, plain);
	if (f->pair)
		return f->pair(f->ctx, f->line, name, plain, fail);
	return 0;
}

static int parse_line(struct file *f, char *line, struct vt_fail *fail)
{
	char *text = vt_conf_trim(line);
	if (text[0] == '\0')
		return 0;
	if (text[0] == '#')
		return vt_text_check_comment(text, f->path, f->line, fail);
	int rc = vt_text_check(text, f->path, f->line, fail);
	if (rc < 0)
		return rc;
	char *equals = strchr(text, '=');
	if (!equals)
		return vt_fail(fail, -EINVAL, "%s: '%.64s' is not of the form 'key = value'",
			       VT_PLACE(f->path, f->line), text);
	*equals = '\0';
	char *key = vt_conf_trim(text), *value = vt_conf_trim(equals + 1);
	if (f->row_of)
		return take_typed(f, line, key, value, fail);
	if (f->pair)
		return f->pair(f->ctx, f->line, key, value, fail);
	return 0;
}

static int parse_lines(struct file *f, const char *text, struct vt_fail *fail)
{
	char line[VT_CONF_LINE_MAX];
	if (strncmp(text, VT_CONF_MARK, strlen(VT_CONF_MARK)) == 0)
		text += strlen(VT_CONF_MARK);
	for (f->line = 1; *text; f->line++) {
		size_t len = strcspn(text, "\n");
		f->source = text;
		if (len >= sizeof line)
			return vt_fail(fail, -EINVAL, "%s: the line is too long (at most %d bytes)",
				       VT_PLACE(f->path, f->line), VT_CONF_LINE_MAX - 1);
		memcpy(line, text, len);
		line[len] = '\0';
		if (len > 0 && line[len - 1] == '\r') /* of Windows */
			line[len - 1] = '\0';
		int rc = parse_line(f, line, fail);
		if (rc < 0) {
			vt_text_escape_message(fail);
			return rc;
		}
		text += len + (text[len] == '\n');
	}
	return 0;
}

/* Reads the `hosts` line in a first pass, because it may come after lines that name a host. */
static void find_hosts(struct file *f, const char *text)
{
	if (f->row_of && f->row_of("hosts"))
		parse_lines(f, text, NULL);
}

int vt_conf_parse(const char *text, const char *path, vt_conf_row_of row_of, vt_conf_pair pair,
		  void *ctx, struct vt_fail *fail)
{
	struct file f = {.path = path, .row_of = row_of, .ctx = ctx};
	find_hosts(&f, text);
	f.pair = pair;
	return parse_lines(&f, text, fail);
}

void vt_conf_make_plain(char *text, const char *file, vt_conf_row_of row_of)
{
	struct file f = {.path = "", .row_of = row_of, .copied = text};
	char *plain = NULL;
	size_t len = 0;
	find_hosts(&f, file);
	f.rewritten = open_memstream(&plain, &len);
	if (!f.rewritten)
		return;
	bool whole = parse_lines(&f, text, NULL) == 0 && fputs(f.copied, f.rewritten) >= 0 &&
		     !ferror(f.rewritten);
	if (fclose(f.rewritten) == 0 && whole && len < VT_CONF_FILE_MAX)
		memcpy(text, plain, len + 1);
	free(plain);
}
