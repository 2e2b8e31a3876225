/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads the nvpair sets of a CIB: instance_attributes, meta_attributes and cluster_property_set. An
 * element may have several sets of one kind; among those that apply, the one with the highest score
 * supplies a value. A set with a rule applies only at times, and a set with an id-ref refers to
 * another element's set.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_NVSET_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_NVSET_H

#include "crm-config/plan/cib/tree.h"

/*
 * Returns true if n is a set of that kind with neither a rule nor an id-ref. vmtwin changes only
 * such sets.
 */
bool config_set_is_plain(const xmlNode *n, const char *kind);
/*
 * Returns the set that set's id-ref names (NULL if it is missing), or set itself without an id-ref.
 */
const xmlNode *config_set_resolve_ref(const xmlNode *set);
/* Returns the nvpair called name in set, or NULL. set may be NULL. */
xmlNode *config_nvpair(const xmlNode *set, const char *name);
/*
 * Returns the effective value of name in n's sets of that kind, ignoring sets with a rule. The
 * string belongs to the document. Returns NULL if no set has the name, or if n is NULL.
 */
const char *config_pair_find(const xmlNode *n, const char *kind, const char *name);
/* Returns the effective value of name like config_pair_find(), but "" if it is not set. */
const char *config_pair_value(const xmlNode *n, const char *kind, const char *name);

#endif
