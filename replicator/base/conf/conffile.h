/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What configuration files have in common: lines of "key = value", blank lines, comments that begin
 * with '#'. They are read as people and editors write them: with the line ends of Windows, a
 * byte-order mark, quotes around a value, a comment behind it. Readers get each pair in its plain
 * form (plain.h), however it was typed.
 */
#ifndef VMTWIN_BASE_CONF_CONFFILE_H
#define VMTWIN_BASE_CONF_CONFFILE_H

#include <stddef.h>

#include "base/conf/quantity.h"
#include "base/log.h"

#define VT_CONF_FILE_MAX 65536 /* bytes of a file, its end included */
#define VT_CONF_LINE_MAX 4096
#define VT_CONF_MARK "\xef\xbb\xbf" /* the byte-order mark with which some editors begin a file */

/* The syntax of a key's value, which decides how comments, quotes and blanks are treated. */
enum vt_conf_kind {
	VT_CONF_AS_IS, /* written by a program: all of it is the value */
	/* a path or a name, which may have blanks and '#' in it: a comment is set off from it, by a
	   blank on both sides */
	VT_CONF_TEXT,
	VT_CONF_WORDS, /* words between blanks of any kind; a '#' behind a blank begins a comment */
	/* As VT_CONF_WORDS, but commas count as blanks. */
	VT_CONF_LIST,
	/* A number in this unit, or a duration or size with its own unit (quantity.h). */
	VT_CONF_MS,
	VT_CONF_SECONDS,
	VT_CONF_MIB,
	VT_CONF_CIB_TIME, /* a duration that goes into the CIB as text */
};
/* Returns the row (key.h) of the key with this plain name, or NULL if the key is unknown. */
typedef const struct vt_key *(*vt_conf_row_of)(const char *key);

/*
 * Receives one pair. key and value are trimmed, and value may be empty. Returns 0, or a negative
 * errno with a message in fail.
 */
typedef int (*vt_conf_pair)(void *ctx, unsigned line, const char *key, const char *value,
			    struct vt_fail *fail);

/*
 * Calls pair for each "key = value" line of text, in order, and stops at the first error. path is
 * only for messages ("PATH:LINE: ..."). row_of is NULL for a file whose values are all
 * VT_CONF_AS_IS. Returns 0, -EINVAL for a malformed line, or the error that pair returned; fail has
 * the message, in which bytes beyond ASCII are escaped.
 */
int vt_conf_parse(const char *text, const char *path, vt_conf_row_of row_of, vt_conf_pair pair,
		  void *ctx, struct vt_fail *fail);
/*
 * Rewrites the keys and values in text, a buffer of VT_CONF_FILE_MAX bytes, in their plain form
 * (plain.h), and keeps everything else. file is the text that has the `hosts` line, often text
 * itself. An invalid text is left unchanged.
 */
void vt_conf_make_plain(char *text, const char *file, vt_conf_row_of row_of);
/*
 * Returns a duration or size in the form that every release reads, for example "300" for "5m" where
 * seconds are meant; pairs are passed to callbacks in this form. The result is out, or value itself
 * if it needs no change or is no such quantity. Its key then accepts or refuses it.
 */
const char *vt_conf_spelling(enum vt_conf_kind kind, const char *value, char out[VT_QUANTITY_TEXT]);
/* Trims blanks of any kind from both ends of text, in place. Returns the new start of the text. */
char *vt_conf_trim(char *text);
/*
 * Returns the quote to write around a path or name (VT_CONF_TEXT) so that it is read back
 * unchanged: usually "", else a single or double quote. Returns NULL if no quoting can do that.
 */
const char *vt_conf_quotes(const char *text);
/*
 * If text begins with a quote, returns the closing one: the next equal quote that is followed by a
 * blank, a comma, a semicolon or the end. Returns NULL if there is no opening or no closing quote.
 */
const char *vt_conf_quote_end(const char *text);

#endif
