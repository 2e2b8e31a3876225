/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a line of a configuration file may have in it: UTF-8 without control characters; XML and
 * terminals can hold nothing else. */
#ifndef VMTWIN_BASE_TEXT_TEXT_H
#define VMTWIN_BASE_TEXT_TEXT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

enum vt_text { VT_TEXT_OK, VT_TEXT_CONTROL, VT_TEXT_NOT_UTF8 };

/* Bytes of the UTF-8 character at text (RFC 3629); 0: there is none, the text's end excepted, which
 * has 1. */
size_t vt_text_bytes(const char *text);
/* The first fault of a text, and in at the byte where it begins. Tabs are none. at may be NULL. */
enum vt_text vt_text_look(const char *text, size_t *at);
/* Bytes of the blank at text: a space, a tab, or what only looks like a space (a no-break space,
 * U+00A0, and others). 0: there is none. */
size_t vt_text_blank(const char *text);
/* It has a blank that only looks like a space. */
bool vt_text_odd_blank(const char *text);
/* The first character in that line (1: the first one) that looks like a plain blank or quotation
 * mark and is none, by its name. NULL: there is none. */
const char *vt_text_lookalike(const char *text, unsigned line);
/* 0; or -EINVAL, and fail says "PATH:LINE: ..." and what to do. Characters that nobody can see are
 * refused too. */
int vt_text_check(const char *text, const char *path, unsigned line, struct vt_fail *fail);
/* The same for a comment, which may have anything in it but a carriage return: where these end the
 * lines, it would hide all that follows. */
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
 * text with names in its commands: in `backticks`, UNIT and HOST (core/reason.h) become unit and
 * host, if they are known. To be freed; NULL: out of memory.
 */
char *vt_with_names(const char *text, const char *unit, const char *host);

#endif
