/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests settings that could stop a VM before they are applied. A failed test refuses a new setting.
 * For a setting that is already in force it only warns, so that it blocks no other change.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_PRECHECK_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_PRECHECK_H

#include <stdio.h>

#include "base/conf/witness.h"
#include "crm-config/plan/model/corosync_conf.h"
#include "crm-config/plan/model/model.h"

/*
 * Pings the unit's require_ping addresses from this host, which takes a few seconds for each silent
 * one. Returns 0 if the list is empty or a third machine answers. If none does, or a new list has
 * an invalid word, returns -EPERM with the reason in fail; with in_force it prints that to warnings
 * and returns 0 instead.
 */
int config_try_ping(const struct config_site *site, const struct config_corosync *corosync,
		    const struct config_unit *u, bool in_force, FILE *warnings,
		    struct vt_fail *fail);
/*
 * Probes the witnesses on which fence_vmtwin would rely; path names their file in messages. Returns
 * 0 if there are none or enough answer. Otherwise returns -EPERM with the reason in fail; with
 * in_force it prints that to warnings and returns 0 instead.
 */
int config_try_witnesses(const struct vt_witness_conf *conf, const char *path, bool in_force,
			 FILE *warnings, struct vt_fail *fail);

#endif
