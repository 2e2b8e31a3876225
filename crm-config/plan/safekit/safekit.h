/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses SafeKit's two configuration files, userconfig.xml (a module) and cluster.xml (nodes and
 * networks), into a flat list of elements in file order. Only macros are interpreted here; map.h
 * gives the elements their meaning.
 *
 * The files are untrusted input. The parser refuses entities, external parts, declarations in the
 * DOCTYPE, XInclude and control characters in values, and limits every size. It uses libxml2 as a
 * SAX parser: no tree is built, and nothing is ever fetched.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_SAFEKIT_H
#define VMTWIN_CRM_CONFIG_PLAN_SAFEKIT_SAFEKIT_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

#define SK_BYTES_MAX (1024 * 1024) /* of a file */
#define SK_DEPTH_MAX 12		   /* elements inside each other; SafeKit's own need 6 */
#define SK_ELEMS_MAX 1024
#define SK_ATTRS_MAX 4096
#define SK_MACROS_MAX 256
#define SK_NAME_MAX 64	  /* of an element, attribute or macro, its end included */
#define SK_VALUE_MAX 2048 /* of an attribute, macros put in, its end included */

struct sk_attr {
	char name[SK_NAME_MAX];
	char *value; /* UTF-8, macros put in; owned by the document */
	unsigned line;
};

struct sk_elem {
	char name[SK_NAME_MAX]; /* "?NAME": a processing instruction */
	unsigned line;
	int parent;	       /* index, -1: the root */
	unsigned first, attrs; /* its attributes in sk_doc.attr */
	bool text;	       /* has text that is not blank */
};

struct sk_macro {
	unsigned name, value; /* indexes of its attributes */
	int state;	      /* of the substitution: 0 not yet, 1 under way, 2 done */
	bool used;
};

/* A parsed file. It is large, so allocate it on the heap. */
struct sk_doc {
	char path[512]; /* for messages */
	unsigned elems, attrs, macros;
	struct sk_elem elem[SK_ELEMS_MAX];
	struct sk_attr attr[SK_ATTRS_MAX];
	struct sk_macro macro[SK_MACROS_MAX];
};

/*
 * Parses len bytes of NUL-terminated text into doc, which is overwritten. path names the file in
 * messages; root is the required name of the outermost element. Macros are left to sk_macros().
 * Returns 0, or -EINVAL or -ENOMEM with file, line and reason in fail. Call sk_free() in either
 * case.
 */
int sk_read(struct sk_doc *doc, const char *text, size_t len, const char *path, const char *root,
	    struct vt_fail *fail);
/*
 * Collects all <macro name="" value=""/> elements and expands %NAME% in all attribute values,
 * including those of macros. A macro may be used before its definition. A '%' that is not followed
 * by a name (letters, digits, '_', '-', '.') and another '%' is left unchanged.
 *
 * Returns 0, -ENOMEM, or -EINVAL if a macro is undefined, defined twice or recursive, or a value
 * gets too long; fail has the reason.
 */
int sk_macros(struct sk_doc *doc, struct vt_fail *fail);
/* Returns e's attribute called name, or NULL if it has none. */
const struct sk_attr *sk_attr(const struct sk_doc *doc, const struct sk_elem *e, const char *name);
/* Returns the value of e's attribute called name, or "" if it has none. */
const char *sk_value(const struct sk_doc *doc, const struct sk_elem *e, const char *name);
/* Returns the element that contains e, or NULL for the outermost element. */
const struct sk_elem *sk_parent(const struct sk_doc *doc, const struct sk_elem *e);
/* Returns the attribute that holds the macro's value, or NULL if there is no such macro. */
const struct sk_attr *sk_macro(const struct sk_doc *doc, const char *name);
/* Returns true if sk_macros() has found a reference to the macro called name. */
bool sk_macro_used(const struct sk_doc *doc, const char *name);
/* Frees the attribute values and empties doc. It does not free doc itself. */
void sk_free(struct sk_doc *doc);

#endif
