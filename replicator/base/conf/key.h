/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A key of a configuration file as a row of a table: what it accepts, and which field gets it. */
#ifndef VMTWIN_BASE_CONF_KEY_H
#define VMTWIN_BASE_CONF_KEY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/conf/conffile.h"

#define VT_KEY_CHOICES_MAX 4

enum vt_key_kind {
	VT_KEY_IS_OWN,	  /* its functions `read` and `write` know the field */
	VT_KEY_IS_NUMBER, /* uint16_t or uint32_t */
	VT_KEY_IS_CHOICE, /* a bool or an enum: the number of the word */
	VT_KEY_IS_TEXT,	  /* an array of char */
};

/* When a change by `vmtwin set` takes effect. */
enum vt_key_effect {
	VT_KEY_NOW,
	VT_KEY_AT_START, /* of the unit on a host */
	VT_KEY_BY_HAND,	 /* when corosync.conf or vmtwind.conf has it too */
	VT_KEY_FIXED,	 /* it is refused: the key says where the VM and its copies are */
};

struct vt_key {
	const char *name;
	enum vt_conf_kind syntax;
	size_t offset, size; /* of its field */
	/* The default, as it would stand in a file. NULL: the field stays as it is. */
	const char *preset;
	uint32_t fast;	     /* of a time: what `timing = fast` makes of the default; 0: nothing */
	bool of_site;	     /* it may stand in the site's file too */
	bool always_written; /* else only if it differs from the default */
	enum vt_key_effect effect;
	const char
	    *may_differ; /* what follows if the two hosts' values differ; NULL: they must not */

	enum vt_key_kind kind;
	uint32_t low, high;
	/* The words of a choice. Other kinds may have fixed words too, or prefixes such as "tcp:".
	 */
	const char *choices[VT_KEY_CHOICES_MAX];
	const char *suffixes; /* that add nothing to a value, with blanks between them */
	enum { VT_KEY_NAMES_NOTHING, VT_KEY_NAMES_HOST, VT_KEY_NAMES_UNITS } names;
	const char *refusal;			/* of a number or a choice */
	const char *(*fault)(const char *text); /* NULL, or why the text is refused */
	/* 0, or a negative errno and a message in the reader. */
	int (*read)(void *reader, const char *key, const char *value);
	void (*write)(FILE *out, const void *field);
};

/* Parts of a row. */
#define VT_KEY_FIELD(type, field) .offset = offsetof(type, field), .size = sizeof((type *)0)->field
#define VT_KEY_NUMBER(from, to)                                \
	.kind = VT_KEY_IS_NUMBER, .low = (from), .high = (to), \
	.refusal = "must be a whole number from " #from " to " #to
#define VT_KEY_CHOICE(why, ...) .kind = VT_KEY_IS_CHOICE, .refusal = (why), .choices = {__VA_ARGS__}
#define VT_KEY_QUOTED(text) #text
#define VT_KEY_TEXT_OF(macro) VT_KEY_QUOTED(macro)
#define VT_KEY_TEXT(function) .kind = VT_KEY_IS_TEXT, .fault = (function)

/* Puts value into the key's field of holder. NULL, or why it is refused. Not for VT_KEY_IS_OWN. */
#define VT_KEY_WHY 256
const char *vt_key_store(const struct vt_key *key, void *holder, const char *value,
			 char why[VT_KEY_WHY]);
/* `timing = fast`. Also if the default stands in the file, where vmtwin create has put it. */
void vt_key_hasten(const struct vt_key *key, void *holder);
/* The field has what vt_key_hasten makes of the default. */
bool vt_key_is_hastened(const struct vt_key *key, const void *holder);
/* Writes the key's line, if it is due. 0; -EINVAL: no quotes can hold the text. */
int vt_key_write(const struct vt_key *key, const void *holder, FILE *out);

/* The rows of unitkeys.h, by number or by name. NULL: there is no such row. */
const struct vt_key *vt_unit_key_at(size_t index);
const struct vt_key *vt_unit_key(const char *name);
/* A row of vmtwind.conf. */
const struct vt_key *vt_host_key(const char *name);

#endif
