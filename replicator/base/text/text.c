// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/text.h"

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "base/text/place.h"
#include "base/text/advice.h"

/* Returns the length of the UTF-8 character that begins with the byte c, or 0 if none can. */
static unsigned length_of(unsigned char c)
{
	if (c < 0x80)
		return 1;
	if (c < 0xc2 || c > 0xf4) /* these would begin overlong forms, or lie beyond Unicode */
		return 0;
	if (c < 0xe0)
		return 2;
	if (c < 0xf0)
		return 3;
	return 4;
}

/*
 * Returns the code point of the character of so many bytes at text, or UINT32_MAX if it is invalid
 * (RFC 3629).
 */
static uint32_t decode(const char *text, unsigned bytes)
{
	static const uint32_t min_code_point[] = {0, 0, 0x80, 0x800, 0x10000};
	uint32_t c = (unsigned char)text[0];
	if (bytes > 1)
		c &= 0x7fu >> bytes;
	for (unsigned i = 1; i < bytes; i++) {
		if (((unsigned char)text[i] & 0xc0) != 0x80) /* also the text's end */
			return UINT32_MAX;
		c = c << 6 | ((unsigned char)text[i] & 0x3f);
	}
	return bytes == 0 || c < min_code_point[bytes] || (c >= 0xd800 && c < 0xe000) ||
		       c > 0x10ffff
		   ? UINT32_MAX
		   : c;
}

/* U+FFFE and U+FFFF count as control characters, because XML cannot represent them. */
static bool is_control(uint32_t c)
{
	return (c < ' ' && c != '\t') || (c >= 0x7f && c < 0xa0) || c == 0xfffe || c == 0xffff;
}

size_t vt_text_bytes(const char *text)
{
	unsigned bytes = length_of((unsigned char)*text);
	return decode(text, bytes) == UINT32_MAX ? 0 : bytes;
}

enum vt_text vt_text_find_invalid(const char *text, size_t *at)
{
	const char *from = text;
	while (*text) {
		unsigned bytes = length_of((unsigned char)*text);
		uint32_t c = decode(text, bytes);
		if (at)
			*at = (size_t)(text - from);
		if (c == UINT32_MAX)
			return VT_TEXT_NOT_UTF8;
		if (is_control(c))
			return VT_TEXT_CONTROL;
		text += bytes;
	}
	return VT_TEXT_OK;
}

size_t vt_text_blank(const char *text)
{
	unsigned bytes = length_of((unsigned char)*text);
	uint32_t c = decode(text, bytes);
	bool blank = c == ' ' || c == '\t' || c == 0xa0 || c == 0x1680 ||
		     (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f || c == 0x3000;
	return blank ? bytes : 0;
}

bool vt_text_has_non_ascii_blank(const char *text)
{
	while (*text) {
		size_t blank = vt_text_blank(text);
		if (blank > 1)
			return true;
		text += blank ? blank : 1;
	}
	return false;
}

/*
 * Returns the name of a character that word processors, web pages and PDFs put in place of a space
 * or a quotation mark, or that is invisible. Returns NULL for any other.
 */
static const char *lookalike(uint32_t c)
{
	static const struct {
		uint32_t code;
		const char *name;
	} known[] = {
	    {0xa0, "a no-break space (U+00A0)"},
	    {0x2007, "a figure space (U+2007)"},
	    {0x2009, "a thin space (U+2009)"},
	    {0x202f, "a narrow no-break space (U+202F)"},
	    {0x3000, "an ideographic space (U+3000)"},
	    {0xab, "a typographic quotation mark (U+00AB)"},
	    {0xbb, "a typographic quotation mark (U+00BB)"},
	    {0x2018, "a typographic quotation mark (U+2018)"},
	    {0x2019, "a typographic quotation mark (U+2019)"},
	    {0x201a, "a typographic quotation mark (U+201A)"},
	    {0x201c, "a typographic quotation mark (U+201C)"},
	    {0x201d, "a typographic quotation mark (U+201D)"},
	    {0x201e, "a typographic quotation mark (U+201E)"},
	    {0xad, "a soft hyphen (U+00AD)"},
	    {0x200b, "a zero-width space (U+200B)"},
	    {0xfeff, "a byte-order mark (U+FEFF)"},
	};
	for (size_t i = 0; i < sizeof known / sizeof known[0]; i++)
		if (known[i].code == c)
			return known[i].name;
	return NULL;
}

const char *vt_text_lookalike(const char *text, unsigned line)
{
	for (; line > 1 && (text = strchr(text, '\n')) != NULL; line--)
		text++;
	while (text && *text && *text != '\n') {
		unsigned bytes = length_of((unsigned char)*text);
		uint32_t c = decode(text, bytes);
		if (c != UINT32_MAX && lookalike(c))
			return lookalike(c);
		text += c == UINT32_MAX ? 1 : bytes;
	}
	return NULL;
}

/*
 * Returns the first character in a valid text that has no width and modifies no other one, or 0 if
 * there is none.
 */
static uint32_t unseen(const char *text)
{
	while (*text) {
		unsigned bytes = length_of((unsigned char)*text);
		uint32_t c = decode(text, bytes);
		if (c == 0xad || c == 0x200b || c == 0x2060 ||
		    c == 0xfeff) /* soft hyphen, zero width, byte-order mark */
			return c;
		text += bytes;
	}
	return 0;
}

int vt_text_check_comment(const char *text, const char *path, unsigned line, struct vt_fail *fail)
{
	if (!strchr(text, '\r'))
		return 0;
	return vt_fail(fail, -EINVAL,
		       "%s: control character 0x0d in the line; remove it, or if it ends the "
		       "lines, as in files of old Macs, convert them: tr '\\r' '\\n' <FILE >NEW",
		       VT_PLACE(path, line));
}

int vt_text_check(const char *text, const char *path, unsigned line, struct vt_fail *fail)
{
	size_t at = 0;
	enum vt_text fault = vt_text_find_invalid(text, &at);
	if (fault == VT_TEXT_OK && !unseen(text))
		return 0;
	if (fault == VT_TEXT_OK)
		return vt_fail(fail, -EINVAL,
			       "%s: the line contains an invisible character (U+%04X), as text "
			       "copied from a web page or a PDF may; type the line again",
			       VT_PLACE(path, line), unseen(text));
	if (fault == VT_TEXT_NOT_UTF8)
		return vt_fail(fail, -EINVAL,
			       "%s: byte 0x%02x is not UTF-8, but all files of the cluster must be "
			       "in UTF-8; save the file as UTF-8 (from Latin-1: iconv -f latin1 -t "
			       "utf-8)",
			       VT_PLACE(path, line), (unsigned char)text[at]);
	if (text[at] == '\r')
		return vt_text_check_comment(text, path, line, fail);
	return vt_fail(fail, -EINVAL,
		       "%s: control character 0x%02x in the line; remove it (all of them: tr -d "
		       "'\\000-\\010\\013-\\037' <FILE >NEW)",
		       VT_PLACE(path, line), decode(text + at, length_of((unsigned char)text[at])));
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
		size_t n = vt_text_bytes(text), step = n ? n : 1;
		if (len + step >= cap)
			break;
		bool shown = n > 0 && *text != '\t' && !is_control(decode(text, (unsigned)n));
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
