/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The dependency graph of a CIB's resources. Each edge (a tie) is one pairwise relation from a
 * group or a mandatory constraint; resource sets, tags and templates are expanded. Constraints with
 * a finite score and optional orders are left out, because they keep nothing from running.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_DEPENDENCIES_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_DEPENDENCIES_H

#include "crm-config/plan/cib/tree.h"

#define CF_DEPENDENCIES_MAX 4096

/* A node of the graph: a primitive, or the clone or bundle that contains it; never a group. */
struct cf_end {
	const xmlNode *rsc;
	bool promoted; /* its promoted instance, or its promotion */
};

enum cf_dependency_kind {
	CF_WITH = 1,   /* from runs only where to does */
	CF_APART = 2,  /* from runs only where to does not */
	CF_AFTER = 4,  /* from starts only after to */
	CF_BANNED = 8, /* from does not run on the node that by names; to is nothing */
};

struct cf_dependency {
	enum cf_dependency_kind kind;
	struct cf_end from, to;
	const xmlNode *by; /* the constraint, group or clone that says so */
};

struct cf_dependencies {
	unsigned count;
	bool full; /* there were more */
	struct cf_dependency edge[CF_DEPENDENCIES_MAX];
};

/* Replaces t with the graph of a <configuration> element. The ties point into its document. */
void cf_dependencies_read(struct cf_dependencies *t, const xmlNode *configuration);
/* Appends tie to t, unless its two ends are the same. Sets t->full if there is no room. */
void cf_dependencies_add(struct cf_dependencies *t, struct cf_dependency edge);
bool cf_end_same(struct cf_end a, struct cf_end b);
/*
 * Sets reached[i] for each tie that is reachable from `from` over any number of ties of the given
 * kinds (a mask of enum cf_dependency_kind), and clears the other entries. A path ends at a
 * CF_APART or CF_BANNED tie.
 */
void cf_dependencies_mark_reachable(const struct cf_dependencies *t, struct cf_end from,
				    unsigned kinds, bool reached[CF_DEPENDENCIES_MAX]);
/* Returns true if a path of ties of the given kinds (a mask) leads from `from` to `to`. */
bool cf_dependencies_have_path(const struct cf_dependencies *t, struct cf_end from,
			       struct cf_end to, unsigned kinds);

#endif
