/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses SafeKit's two configuration files, userconfig.xml (a module) and cluster.xml (nodes and
 * networks), into a flat list of elements in file order. Only macros are interpreted here; map.h
 * gives the elements their meaning.
 *
 * The files are untrusted input. The parser refuses entities, external parts, declarations in the
 * DOCTYPE, XInclude and control characters in values, and limits every size. It uses libxml2's
 * reader, and nothing is ever fetched.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_SAFEKIT_H
#define VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_SAFEKIT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

#define SAFEKIT_BYTES_MAX (1024 * 1024) /* of a file */
#define SAFEKIT_DEPTH_MAX 12		/* elements inside each other; SafeKit's own need 6 */
#define SAFEKIT_ELEMS_MAX 1024
#define SAFEKIT_ATTRS_MAX 4096
#define SAFEKIT_MACROS_MAX 256
#define SAFEKIT_NAME_MAX 64    /* of an element, attribute or macro, its end included */
#define SAFEKIT_VALUE_MAX 2048 /* of an attribute, macros put in, its end included */

struct safekit_attr {
	char name[SAFEKIT_NAME_MAX];
	char *value; /* UTF-8, macros put in; owned by the document */
	unsigned line;
};

struct safekit_elem {
	char name[SAFEKIT_NAME_MAX]; /* "?NAME": a processing instruction */
	unsigned line;
	int parent;	       /* index, -1: the root */
	unsigned first, attrs; /* its attributes in safekit_doc.attr */
	bool text;	       /* has text that is not blank */
};

struct safekit_macro {
	unsigned name, value; /* indexes of its attributes */
	int state;	      /* of the substitution: 0 not yet, 1 under way, 2 done */
	bool used;
};

/* A parsed file. It is large, so allocate it on the heap. */
struct safekit_doc {
	char path[512]; /* for messages */
	unsigned elems, attrs, macros;
	struct safekit_elem elem[SAFEKIT_ELEMS_MAX];
	struct safekit_attr attr[SAFEKIT_ATTRS_MAX];
	struct safekit_macro macro[SAFEKIT_MACROS_MAX];
};

/*
 * Parses len bytes of NUL-terminated text into doc, which is overwritten. path names the file in
 * messages; root is the required name of the outermost element. Macros are left to
 * safekit_macros(). Returns 0, or -EINVAL with file, line and reason in fail. Call
 * safekit_free() in either case.
 */
int safekit_read(struct safekit_doc *doc, const char *text, size_t len, const char *path,
		 const char *root, struct vt_fail *fail);
/*
 * Collects all <macro name="" value=""/> elements and expands %NAME% in all attribute values,
 * including those of macros. A macro may be used before its definition. A '%' that is not followed
 * by a name (letters, digits, '_', '-', '.') and another '%' is left unchanged.
 *
 * Returns 0, or -EINVAL if a macro is undefined, defined twice or recursive, or a value
 * gets too long; fail has the reason.
 */
int safekit_macros(struct safekit_doc *doc, struct vt_fail *fail);
/* Returns e's attribute called name, or NULL if it has none. */
const struct safekit_attr *safekit_attr(const struct safekit_doc *doc, const struct safekit_elem *e,
					const char *name);
/* Returns the value of e's attribute called name, or "" if it has none. */
const char *safekit_value(const struct safekit_doc *doc, const struct safekit_elem *e,
			  const char *name);
/* Returns the element that contains e, or NULL for the outermost element. */
const struct safekit_elem *safekit_parent(const struct safekit_doc *doc,
					  const struct safekit_elem *e);
/* Returns the attribute that holds the macro's value, or NULL if there is no such macro. */
const struct safekit_attr *safekit_macro(const struct safekit_doc *doc, const char *name);
/* Returns true if safekit_macros() has found a reference to the macro called name. */
bool safekit_macro_used(const struct safekit_doc *doc, const char *name);
/* Frees the attribute values and empties doc. It does not free doc itself. */
void safekit_free(struct safekit_doc *doc);

#endif
