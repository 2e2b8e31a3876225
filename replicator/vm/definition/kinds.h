/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The table of all that a definition can contain, and how vmtwin finds out whether the other host
 * could provide it. A kind is an element, or a value of an attribute that selects a back end, such
 * as the type of a disk. A test compares the table with libvirt's schema. Pure.
 */
#ifndef VMTWIN_VM_DEFINITION_KINDS_H
#define VMTWIN_VM_DEFINITION_KINDS_H

#include "vm/definition/definition.h"

#define DEF_SELECTORS "type model mode backend protocol" /* the attributes that select */
#define DEF_ANY_VALUE "*"
/*
 * The namespace of the element in <metadata> that lists the uncertain kinds which an administrator
 * has tried.
 */
#define DEF_TRIED_URI "urn:vmtwin:tried"

enum def_verdict {
	DEF_TRIED,     /* the trial start keeps it, so libvirt itself answers */
	DEF_RULED,     /* a rule checks what it needs */
	DEF_HARMLESS,  /* it needs nothing of the host */
	DEF_UNCERTAIN, /* neither a trial nor a rule can check it: the host may not be ready */
	DEF_VERDICTS
};

struct def_kind {
	const char *place; /* the `inside` of the element that contains it */
	/* If NULL, the names are elements. Otherwise they are values of this attribute. */
	const char *attribute;
	const char *names; /* separated by blanks */
	enum def_verdict verdict;
	/* The place of these elements' children and attributes. NULL: the verdict covers them. */
	const char *inside;
	const char *reason; /* that of an uncertain kind is shown after "which" */
};

/* The row after the last one has no place. */
extern const struct def_kind def_kinds[];

/* Returns the row of an element (attribute is NULL) or of an attribute's value, or NULL. */
const struct def_kind *def_kind_find(const char *place, const char *attribute, const char *name);
/* Writes an element's name as the table has it, such as "qemu:arg". uri is that of its namespace,
 * or NULL. Returns out. */
const char *def_element_name(const char *uri, const char *name, char *out, size_t cap);
/* Adds a need DEF_DOUBT for each kind in the definition that is uncertain or not in the table. */
void def_take_doubts(struct def_vm *def);
/* Returns true if the definition's metadata lists that doubt as tried. */
bool def_is_tried(const struct def_vm *def, const char *doubt);

#endif
