// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/text.h"

#include <errno.h>
#include <iconv.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/text/place.h"
#include "base/text/advice.h"

#define CHARACTER_BYTES_MAX 4
#define CODE_POINT_MAX 0x10ffff

struct character {
	uint32_t code;
	size_t bytes; /* 0: not UTF-8 */
};

/* glibc has the conversion to wchar_t built in, so no daemon has to load a module for it. */
static struct character decode(const char *text)
{
	if ((unsigned char)*text < 0x80)
		return (struct character){(uint32_t)*text, 1};
	wchar_t code = 0;
	char *in = (char *)text, *out = (char *)&code;
	size_t in_bytes = strnlen(text, CHARACTER_BYTES_MAX), out_bytes = sizeof code;
	iconv_t utf8 = iconv_open("WCHAR_T", "UTF-8");
	if ((intptr_t)utf8 == -1)
		return (struct character){};
	iconv(utf8, &in, &in_bytes, &out, &out_bytes);
	iconv_close(utf8);
	if (out_bytes > 0 || code > CODE_POINT_MAX)
		return (struct character){};
	return (struct character){(uint32_t)code, (size_t)(in - text)};
}

/* U+FFFE and U+FFFF count as control characters, because XML cannot represent them. */
static bool is_control(uint32_t c)
{
	return (c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0) || c == 0xfffe || c == 0xffff;
}

/* These only control the breaking of lines. In a path or name they would make it another one. */
static bool has_no_width(uint32_t c)
{
	return c == 0xad || c == 0x200b || c == 0x2060 || c == 0xfeff;
}

size_t vt_text_bytes(const char *text)
{
	return decode(text).bytes;
}

enum vt_text vt_text_find_invalid(const char *text, size_t *at)
{
	for (const char *from = text; *text;) {
		struct character c = decode(text);
		if (at)
			*at = (size_t)(text - from);
		if (c.bytes == 0)
			return VT_TEXT_NOT_UTF8;
		if (is_control(c.code))
			return VT_TEXT_CONTROL;
		text += c.bytes;
	}
	return VT_TEXT_OK;
}

size_t vt_text_blank(const char *text)
{
	struct character first = decode(text);
	uint32_t c = first.code;
	bool blank = c == ' ' || c == '\t' || c == 0xa0 || c == 0x1680 ||
		     (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f || c == 0x3000;
	return blank ? first.bytes : 0;
}

size_t vt_text_ascii(const char *text)
{
	size_t n = 0;
	while (text[n] && (unsigned char)text[n] < 0x80)
		n++;
	return n;
}

/* Copies len bytes, and writes those that are not printable ASCII as \xNN. Returns out. */
static const char *escape(char *out, size_t cap, const char *text, size_t len)
{
	size_t at = 0;
	out[0] = '\0';
	for (size_t i = 0; i < len && at + sizeof "\\x00" <= cap; i++) {
		unsigned char c = (unsigned char)text[i];
		bool printable = c >= ' ' && c < 0x7f;
		at += (size_t)snprintf(out + at, cap - at, printable ? "%c" : "\\x%02x", c);
	}
	return out;
}

const char *vt_text_escape_first(char out[VT_ESCAPED_MAX], const char *text)
{
	size_t bytes = vt_text_bytes(text);
	return escape(out, VT_ESCAPED_MAX, text, bytes ? bytes : 1);
}

void vt_text_escape_message(struct vt_fail *fail)
{
	if (!fail)
		return;
	struct vt_fail raw = *fail;
	escape(fail->text, sizeof fail->text, raw.text, strlen(raw.text));
}

const char *vt_text_beyond_ascii(char out[VT_ESCAPED_MAX], const char *text, int line, int column)
{
	for (; line > 1 && strchr(text, '\n'); line--)
		text = strchr(text, '\n') + 1;
	const char *end = strchrnul(text, '\n');
	for (; column > 1 && text < end; column--) {
		size_t bytes = vt_text_bytes(text);
		text += bytes ? bytes : 1;
	}
	text += vt_text_ascii(text);
	return text < end ? vt_text_escape_first(out, text) : "";
}

int vt_text_check_comment(const char *text, const char *path, unsigned line, struct vt_fail *fail)
{
	if (!strchr(text, '\r'))
		return 0;
	return vt_fail(fail, -EINVAL,
		       "%s: control character \\x0d in the line; remove it, or if it ends the "
		       "lines, as in files of old Macs, convert them: tr '\\r' '\\n' <FILE >NEW",
		       VT_PLACE(path, line));
}

int vt_text_check(const char *text, const char *path, unsigned line, struct vt_fail *fail)
{
	char bytes[VT_ESCAPED_MAX];
	for (struct character c; *text; text += c.bytes) {
		c = decode(text);
		if (c.bytes == 0)
			return vt_fail(fail, -EINVAL,
				       "%s: byte %s is not UTF-8; save the file as UTF-8",
				       VT_PLACE(path, line), vt_text_escape_first(bytes, text));
		if (c.code == '\r')
			return vt_text_check_comment(text, path, line, fail);
		if (is_control(c.code) || has_no_width(c.code))
			return vt_fail(fail, -EINVAL,
				       "%s: control character %s in the line; remove it",
				       VT_PLACE(path, line), vt_text_escape_first(bytes, text));
	}
	return 0;
}

static size_t name_at(const char *at, const char *word, const char *name)
{
	size_t n = strlen(word);
	return name[0] && strncmp(at, word, n) == 0 && !(at[n] >= 'A' && at[n] <= 'Z') ? n : 0;
}

char *vt_with_names(const char *text, const char *unit, const char *host)
{
	char *filled = NULL;
	size_t size, n;
	bool command = false;
	FILE *out = open_memstream(&filled, &size);
	if (!out)
		return NULL;
	for (const char *at = text; *at; at += n ? n : 1) {
		bool begins = command && (at[-1] == ' ' || at[-1] == '`');
		command ^= *at == '`';
		size_t unit_len = begins ? name_at(at, "UNIT", unit) : 0;
		size_t host_len = begins ? name_at(at, "HOST", host) : 0;
		if (unit_len > 0)
			fputs(unit, out);
		else if (host_len > 0)
			fputs(host, out);
		else
			fputc(*at, out);
		n = unit_len > 0 ? unit_len : host_len;
	}
	if (fclose(out) != 0)
		return NULL;
	return filled;
}

void vt_text_line(char *out, size_t cap, const char *text)
{
	size_t len = 0;
	while (*text) {
		struct character c = decode(text);
		size_t n = c.bytes, step = n ? n : 1;
		if (len + step >= cap)
			break;
		bool shown = n > 0 && *text != '\t' && !is_control(c.code);
		if (shown)
			memcpy(out + len, text, step);
		else
			out[len] = n ? ' ' : '?';
		len += shown ? step : 1;
		text += step;
	}
	out[len] = '\0';
}

bool vt_word_in(const char *list, const char *word)
{
	size_t len = strlen(word);
	for (const char *at = list; len > 0 && (at = strstr(at, word)); at++)
		if ((at == list || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0'))
			return true;
	return false;
}

static bool continues_character(char c)
{
	return (c & 0xc0) == 0x80;
}

void vt_abridge(char *out, size_t cap, size_t head, const char *text)
{
	static const char gap[] = " ... ";
	size_t len = strlen(text);
	while (len > 0 && strchr(" \r\n", text[len - 1]))
		len--;
	size_t tail = len < cap ? len : len - (cap - head - sizeof gap);
	if (len < cap)
		head = len;
	while (head > 0 && continues_character(text[head]))
		head--;
	while (tail < len && continues_character(text[tail]))
		tail++;
	vt_message(out, cap, "%.*s%s%.*s", (int)head, text, head < len ? gap : "",
		   (int)(len - tail), text + tail);
	while ((out = strchr(out, '\n')))
		*out = ' ';
}
