/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Internal helpers of the CIB merge (merge.h). */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_MERGE_INT_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_MERGE_INT_H

#include "base/log.h"
#include "crm-config/plan/cib/tree.h"

/* Returns true if the two elements have the same normal form (normal.h). */
bool config_merge_same(const xmlNode *a, const xmlNode *b);
/* Returns the child of section that has the same normal form as wanted, or NULL. */
xmlNode *config_find_same(const xmlNode *section, const xmlNode *wanted);
/*
 * Returns true for a constraint that vmtwin-config makes for these resources: one between a unit's
 * VM and its mirror, or a rule with an id that it assigns. The administrator's own constraints,
 * even between two units, and those of `pcs resource move` are not ours.
 */
bool config_constraint_is_ours(const xmlNode *n, const char *const *owned);
/* Returns true if id is in the NULL-terminated list ids. */
bool config_is_among(const char *const *ids, const char *id);
/*
 * Appends a deep copy of n to `to`. Ids in the copy that are already in use get a numeric suffix.
 * That suits ids that are mere labels; for resources, constraints and levels, call
 * config_check_id_conflicts() first. Returns false if memory runs out.
 */
bool config_merge_append(xmlNode *to, const xmlNode *n);
/* Unlinks n from its document and frees it. */
void config_merge_drop(xmlNode *n);
/*
 * Updates the counterpart of the wanted resource in place, or appends a copy to resources if there
 * is none. Returns 0, or -ENOMEM with the reason in fail.
 */
int config_merge_resource(xmlNode *resources, const xmlNode *wanted, struct vt_fail *fail);

/*
 * Returns the element in section that a wanted resource, constraint or level replaces: the one with
 * the same id, kind and subject. Returns NULL if there is none.
 */
xmlNode *config_counterpart(const xmlNode *section, const xmlNode *wanted);
/*
 * Checks that no id of a wanted resource, constraint or level belongs to something else in current.
 * Returns 0, or -EEXIST with a description of that element in fail.
 */
int config_check_id_conflicts(const xmlDoc *current, const xmlDoc *wanted, struct vt_fail *fail);

#endif
