/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The normal form of a CIB, for comparing and printing. It is a list of text lines that are equal
 * for configurations with the same meaning, whichever tool wrote the XML. The lines are sorted,
 * omit ids that are mere labels (of attribute sets, operations and constraints), and include the
 * defaults that only some tools write.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_NORMAL_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_NORMAL_H

#include <stdio.h>

#include "crm-config/plan/cib/tree.h"

struct config_line {
	char *text;
	/* The offset in text from which it is hidden when printed; 0 if it has no secret. */
	int secret_at;
};
struct config_lines {
	unsigned count;
	struct config_line *line; /* sorted */
};

/* Returns the normal form of the whole configuration. Free it with config_lines_free(). */
struct config_lines config_normal(const xmlDoc *doc);
/*
 * Returns the normal form of one resource, constraint, fencing level or property nvpair. Free it
 * with config_lines_free().
 */
struct config_lines config_normal_of(const xmlNode *n);
/* Returns the normal form of a primitive's operations. Free it with config_lines_free(). */
struct config_lines config_normal_operations(const xmlNode *prim);
/* Frees the lines and empties l. */
void config_lines_free(struct config_lines *l);
/* Returns true if a and b have the same lines. */
bool config_lines_same(const struct config_lines *a, const struct config_lines *b);
/*
 * Prints "- line" for each line that only before has, and "+ line" for each that only after has.
 * Secrets are hidden. Returns the number of lines printed.
 */
unsigned config_lines_diff(FILE *out, const struct config_lines *before,
			   const struct config_lines *after);

#endif
