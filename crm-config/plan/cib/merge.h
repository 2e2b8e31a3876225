/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Merges a wanted configuration into an existing CIB. Equal elements stay untouched, differing ones
 * are changed in place, missing ones are added, and those that the same units no longer need are
 * removed. Elements that belong to others are never touched.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_MERGE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_MERGE_H

#include <stdio.h>

#include "base/log.h"
#include "crm-config/plan/cib/tree.h"

/*
 * Merges wanted, a result of config_cib_build(), into current. owned is the NULL-terminated list of
 * the units' existing resource ids (owned.h); those resources, and the constraints that
 * vmtwin-config made for them, are removed if wanted lacks them. Attribute sets that have a rule or
 * an id-ref are left unchanged (see config_print_rule_conflicts()), and so is a longer
 * priority-fencing-delay.
 *
 * Returns 0; -EEXIST, with current untouched, if something else has a needed id; or -ENOMEM. fail
 * has the reason.
 */
int config_merge(xmlDoc *current, const xmlDoc *wanted, const char *const *owned,
		 struct vt_fail *fail);
/*
 * Prints a warning to out for each wanted value to which a set with a rule or an id-ref in current
 * gives another value. Returns the number of warnings.
 */
unsigned config_print_rule_conflicts(FILE *out, const xmlDoc *current, const xmlDoc *wanted);
/*
 * Colocates everything that a VM must run with, according to the administrator's groups and
 * constraints, with the VM's promoted copy, and removes such colocations that are no longer needed.
 * Call it after config_merge(). copies is the NULL-terminated list of the clone ids whose VMs are
 * meant. Returns 0, or a negative errno with the reason in fail.
 */
int config_colocate_with_copies(xmlDoc *current, const char *const *copies, struct vt_fail *fail);
/*
 * Removes the colocations that config_colocate_with_copies() added for these copies. Returns true
 * if there were any.
 */
bool config_remove_copy_colocations(xmlDoc *current, const char *const *copies);
/*
 * Removes the resources in the NULL-terminated id list owned, all references to them, and the
 * groups, sets and tags that become empty. Returns true if any of the resources existed.
 */
bool config_remove_resources(xmlDoc *current, const char *const *owned);
/*
 * Returns the id of a group, constraint or tag that names one of these resources and that
 * vmtwin-config would not make again, or NULL. The text is current's.
 */
const char *config_foreign_reference(const xmlDoc *current, const char *const *owned);

#endif
