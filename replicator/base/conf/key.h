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
	VT_KEY_FIXED,	 /* never: the key defines where the VM and its copies are */
};

struct vt_key {
	const char *name;
	enum vt_conf_kind syntax;
	size_t offset, size; /* of its field */
	/* The default, as it would stand in a file. NULL: the field stays as it is. */
	const char *preset;
	/* The value that replaces the default with `timing = fast`, or 0 if none does. */
	uint32_t fast;
	bool of_site;	 /* the key may be in the site's file too */
	bool of_order;	 /* it has a meaning only together with start_after */
	bool of_network; /* its value is right only in the network for which it was chosen */
	/* The key is written even if it has its default value. */
	bool always_written;
	enum vt_key_effect effect;
	/* What happens if the two hosts' values differ, or NULL if they must be equal. */
	const char *may_differ;

	enum vt_key_kind kind;
	uint32_t low, high;
	/*
	 * The words of a choice. Other kinds may have fixed words too, or prefixes such as "tcp:".
	 */
	const char *choices[VT_KEY_CHOICES_MAX];
	/* Suffixes that are stripped from a value, separated by blanks. */
	const char *suffixes;
	enum { VT_KEY_NAMES_NOTHING, VT_KEY_NAMES_HOST, VT_KEY_NAMES_UNITS } names;
	/* The message for an invalid number or choice. */
	const char *refusal;
	/* Returns why a text value is refused, or NULL if it is valid. */
	const char *(*fault)(const char *text);
	/* Parses and stores a value. Returns 0, or a negative errno with a message in reader. */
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

/* The size of the buffer for the message of vt_key_store(). */
#define VT_KEY_WHY 256
/*
 * Validates value and stores it in the key's field of the struct holder. Returns NULL on success,
 * or the reason for refusing it, which may be in why. Not for keys of the kind VT_KEY_IS_OWN.
 */
const char *vt_key_store(const struct vt_key *key, void *holder, const char *value,
			 char why[VT_KEY_WHY]);
/*
 * Applies `timing = fast`: if the key has a fast value and its field in holder has the default,
 * stores the fast value there. That also applies to a default that `vmtwin create` has written to
 * the file.
 */
void vt_key_hasten(const struct vt_key *key, void *holder);
/* Returns true if the key has a value for `timing = fast`, and its field in holder equals it. */
bool vt_key_is_hastened(const struct vt_key *key, const void *holder);
/*
 * Prints the line "key = value" for the key's field of holder. A default is omitted unless the key
 * is always_written. Returns 0, or -EINVAL if no quoting can represent the text.
 */
int vt_key_write(const struct vt_key *key, const void *holder, FILE *out);

/* Returns the row of unitkeys.h at index, or NULL beyond the last one. */
const struct vt_key *vt_unit_key_at(size_t index);
/* Returns the row of unitkeys.h for this key, or NULL if the key is unknown. */
const struct vt_key *vt_unit_key(const char *name);
/* Returns the row for this key of vmtwind.conf, or NULL if the key is unknown. */
const struct vt_key *vt_host_key(const char *name);

#endif
