/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Validates and cleans up UTF-8 text. A line of a configuration file must be UTF-8 without control
 * characters, because XML and terminals can hold nothing else.
 */
#ifndef VMTWIN_BASE_TEXT_TEXT_H
#define VMTWIN_BASE_TEXT_TEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

#define VT_ESCAPED_MAX sizeof "\\xf0\\x9f\\x90\\xa7" /* one character, escaped */

enum vt_text { VT_TEXT_OK, VT_TEXT_CONTROL, VT_TEXT_NOT_UTF8 };

/*
 * Returns the length in bytes of the UTF-8 character at text (RFC 3629), or 0 if it is invalid. The
 * terminating NUL has length 1.
 */
size_t vt_text_bytes(const char *text);
/*
 * Finds the first control character (other than a tab) or invalid UTF-8 in text. Returns which of
 * the two it is, with its byte offset in *at unless at is NULL; or VT_TEXT_OK.
 */
enum vt_text vt_text_find_invalid(const char *text, size_t *at);
/*
 * Returns the length in bytes of the blank that text begins with, or 0 if there is none. A blank is
 * a tab or one of Unicode's spaces (category Zs), so that none of them ends up around a name.
 */
size_t vt_text_blank(const char *text);
/* Returns the number of ASCII characters with which text begins. */
size_t vt_text_ascii(const char *text);
/* Writes the first character of text to out, as in \xc2\xa0 unless it is printable ASCII. */
const char *vt_text_escape_first(char out[VT_ESCAPED_MAX], const char *text);
/*
 * Escapes the bytes of a message that are not printable ASCII, so that a refused word does not look
 * like the right one. fail may be NULL.
 */
void vt_text_escape_message(struct vt_fail *fail);
/*
 * Returns the first character beyond ASCII from that column of that line on (both counted from 1),
 * escaped in out, or "" if the line has none. The rest of the line may be a secret.
 */
const char *vt_text_beyond_ascii(char out[VT_ESCAPED_MAX], const char *text, int line, int column);
/*
 * Checks that text, a line of the file at path, is UTF-8 without control characters, including
 * those for breaking lines. Returns 0, or -EINVAL with "PATH:LINE: " and the escaped bytes in fail.
 */
int vt_text_check(const char *text, const char *path, unsigned line, struct vt_fail *fail);
/*
 * Checks a comment in the file at path. It may contain anything but a carriage return: in a file
 * whose lines end with those, the comment would hide all that follows. Returns 0, or -EINVAL with a
 * message in fail.
 */
int vt_text_check_comment(const char *text, const char *path, unsigned line, struct vt_fail *fail);

/* Copies text as one line of UTF-8: a control character becomes a blank, another byte that does not
 * belong there a question mark. What does not fit is cut off between two characters. */
void vt_text_line(char *out, size_t cap, const char *text);

/* Copies text as one line. If it does not fit, " ... " replaces what lies between its first head
 * bytes and its end, where a chain of reasons has the cause. cap must exceed head + 8. */
void vt_abridge(char *out, size_t cap, size_t head, const char *text);

/* Returns true if the word is in the list, whose words are separated by blanks. "" never is. */
bool vt_word_in(const char *list, const char *word);

/*
 * Returns a copy of text in which, within `backticks`, the placeholders UNIT and HOST
 * (core/reason.h) are replaced with unit and host. A placeholder stays if its name is "". The
 * caller frees the copy. Returns NULL if out of memory.
 */
char *vt_with_names(const char *text, const char *unit, const char *host);

#endif
