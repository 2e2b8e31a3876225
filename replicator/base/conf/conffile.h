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

/* What a key's value is, which tells what in it is no part of it. */
enum vt_conf_kind {
	VT_CONF_AS_IS, /* written by a program: all of it is the value */
	/* a path or a name, which may have blanks and '#' in it: a comment is set off from it, by a
	   blank on both sides */
	VT_CONF_TEXT,
	VT_CONF_WORDS, /* words between blanks of any kind; a '#' behind a blank begins a comment */
	VT_CONF_LIST,  /* the same, and commas are blanks */
	/* a number of these, or a duration or size with its own unit (quantity.h) */
	VT_CONF_MS,
	VT_CONF_SECONDS,
	VT_CONF_MIB,
	VT_CONF_CIB_TIME, /* a duration that goes into the CIB as text */
};
/* A key's row (key.h) by its plain name. NULL: the key is unknown. */
typedef const struct vt_key *(*vt_conf_row_of)(const char *key);

/* Takes one pair; key and value are without blanks around them, the value may be empty. 0, or
 * negative errno with fail. */
typedef int (*vt_conf_pair)(void *ctx, unsigned line, const char *key, const char *value,
			    struct vt_fail *fail);

/*
 * Hands over the pairs of a text in their order and ends at the first one that is refused. path:
 * for messages
 * ("PATH:LINE: ..."). row_of: NULL for a file whose values are all VT_CONF_AS_IS. 0, or -EINVAL for
 * a line that is none, or what pair returned; fail says why.
 */
int vt_conf_parse(const char *text, const char *path, vt_conf_row_of row_of, vt_conf_pair pair,
		  void *ctx, struct vt_fail *fail);
/* Rewrites the keys and values of text (VT_CONF_FILE_MAX bytes) in their plain form, and keeps all
 * else. file: the text that names the hosts, often the same. An invalid text stays as it is. */
void vt_conf_make_plain(char *text, const char *file, vt_conf_row_of row_of);
/*
 * A duration or size as every release reads it: "300" for "5m" where seconds are meant. Pairs are
 * handed over like that. Anything else is returned as it is, for its key to take or refuse.
 */
const char *vt_conf_spelling(enum vt_conf_kind kind, const char *value, char out[VT_QUANTITY_TEXT]);
/* Cuts blanks of any kind off both ends, in place. */
char *vt_conf_trim(char *text);
/* What a path or name (VT_CONF_TEXT) stands between in a file, so that it is read as it is: ""
 * mostly, or a quote. NULL: it can't be written. */
const char *vt_conf_quotes(const char *text);
/* The quote that ends what the one at text begins, with a blank, a comma or nothing behind it.
 * NULL: text begins with no quote, or it stands for itself. */
const char *vt_conf_quote_end(const char *text);
/*
 * Reads a file as text into out (cap bytes, terminated). 0; -ENOENT, fail untouched; or another
 * negative errno and fail says why: too long (-EINVAL), a NUL byte in it (-EINVAL), unreadable.
 */
int vt_conf_read(const char *path, char *out, size_t cap, struct vt_fail *fail);

#endif
