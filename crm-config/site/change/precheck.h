/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What can stop a VM is tried before it is applied. A check that fails refuses what is new: -EPERM,
 * and fail says why. Of what is in force already it only warns, so that it holds
 * up no other change.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_PRECHECK_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_PRECHECK_H

#include <stdio.h>

#include "base/conf/witness.h"
#include "crm-config/plan/model/corosync_conf.h"
#include "crm-config/plan/model/model.h"

/* The unit's require_ping, from this host. It takes a few seconds for each silent address. */
int cf_try_ping(const struct cf_site *site, const struct cf_corosync *corosync,
		const struct cf_unit *u, bool in_force, FILE *warnings, struct vt_fail *fail);
/* The witnesses of the file at path, on which fence_vmtwin would rely. */
int cf_try_witnesses(const struct vt_witness_conf *conf, const char *path, bool in_force,
		     FILE *warnings, struct vt_fail *fail);

#endif
