/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a CIB's groups and mandatory constraints say of its resources, pair by pair: sets, tags and
 * templates are spelt out. Constraints with a finite score, and optional orders, are left out: they
 * keep nothing from running.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_TIES_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_TIES_H

#include "crm-config/plan/cib/tree.h"

#define CF_TIES_MAX 4096

/* A primitive, or the clone or bundle that it lies in; never a group. */
struct cf_end {
	const xmlNode *rsc;
	bool promoted; /* its promoted instance, or its promotion */
};

enum cf_tie_kind {
	CF_WITH = 1,   /* from runs only where to does */
	CF_APART = 2,  /* from runs only where to does not */
	CF_AFTER = 4,  /* from starts only after to */
	CF_BANNED = 8, /* from does not run on the node that by names; to is nothing */
};

struct cf_tie {
	enum cf_tie_kind kind;
	struct cf_end from, to;
	const xmlNode *by; /* the constraint, group or clone that says so */
};

struct cf_ties {
	unsigned count;
	bool full; /* there were more */
	struct cf_tie tie[CF_TIES_MAX];
};

void cf_ties_read(struct cf_ties *t, const xmlNode *configuration);
void cf_ties_add(struct cf_ties *t, struct cf_tie tie);
bool cf_end_same(struct cf_end a, struct cf_end b);
/* Sets reached[i] for each tie of these kinds that can be followed from there, through any number
 * of them; clears the others. */
void cf_ties_follow(const struct cf_ties *t, struct cf_end from, unsigned kinds,
		    bool reached[CF_TIES_MAX]);
/* One end leads to the other by ties of these kinds. */
bool cf_ties_lead(const struct cf_ties *t, struct cf_end from, struct cf_end to, unsigned kinds);

#endif
