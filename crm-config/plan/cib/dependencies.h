/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The dependency graph of a CIB's resources. Each edge is one pairwise relation from a group or a
 * mandatory constraint; resource sets, tags and templates are expanded. Constraints with a finite
 * score and optional orders are left out, because they keep nothing from running.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_DEPENDENCIES_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_DEPENDENCIES_H

#include "crm-config/plan/cib/tree.h"

#define CONFIG_DEPENDENCIES_MAX 4096

/* A node of the graph: a primitive, or the clone or bundle that contains it; never a group. */
struct config_end {
	const xmlNode *rsc;
	bool promoted; /* its promoted instance, or its promotion */
};

enum config_dependency_kind {
	CONFIG_WITH = 1,   /* from runs only where to does */
	CONFIG_APART = 2,  /* from runs only where to does not */
	CONFIG_AFTER = 4,  /* from starts only after to */
	CONFIG_BANNED = 8, /* from does not run on the node that by names; to is nothing */
};

struct config_dependency {
	enum config_dependency_kind kind;
	struct config_end from, to;
	const xmlNode *by; /* the constraint, group or clone that says so */
};

struct config_dependencies {
	unsigned count;
	bool full; /* some edges did not fit */
	struct config_dependency edge[CONFIG_DEPENDENCIES_MAX];
};

/* Replaces t with the graph of a <configuration> element. The edges point into its document. */
void config_dependencies_read(struct config_dependencies *t, const xmlNode *configuration);
/* Appends edge to t, unless its two ends are the same. Sets t->full if there is no room. */
void config_dependencies_add(struct config_dependencies *t, struct config_dependency edge);
/* Returns true if a and b are the same resource in the same role. */
bool config_end_same(struct config_end a, struct config_end b);
/*
 * Sets reached[i] for each edge that is reachable from `from` over any number of edges of the given
 * kinds (a mask of enum config_dependency_kind), and clears the other entries. A path ends at a
 * CONFIG_APART or CONFIG_BANNED edge.
 */
void config_dependencies_mark_reachable(const struct config_dependencies *t, struct config_end from,
					unsigned kinds, bool reached[CONFIG_DEPENDENCIES_MAX]);
/* Returns true if a path of edges of the given kinds (a mask) leads from `from` to `to`. */
bool config_dependencies_have_path(const struct config_dependencies *t, struct config_end from,
				   struct config_end to, unsigned kinds);

#endif
