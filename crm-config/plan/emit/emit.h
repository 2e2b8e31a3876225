/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints a configuration in the formats of Pacemaker, pcs, crmsh, corosync, DRBD and vmtwind. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_EMIT_EMIT_H
#define VMTWIN_CRM_CONFIG_PLAN_EMIT_EMIT_H

#include <stdio.h>

#include "crm-config/plan/cib/build.h"

/* Prints doc, a result of config_cib_build(), as XML. */
void config_emit_cib(FILE *out, const xmlDoc *doc);
/* Prints doc, a result of config_cib_build(), as pcs commands for a shell. */
void config_emit_pcs(FILE *out, const xmlDoc *doc);
/*
 * Prints doc, a result of config_cib_build(), as input for `crm configure`. See
 * config_crm_check_values().
 */
void config_emit_crm(FILE *out, const xmlDoc *doc);
/* Checks that crmsh can take all values in doc. Returns 0, or -ENOTSUP with the value in fail. */
int config_crm_check_values(const xmlDoc *doc, struct vt_fail *fail);
/* Prints the site's corosync.conf(5). Returns 0, or -EINVAL with fail if no ring is configured. */
int config_emit_corosync(FILE *out, const struct config_model *m, struct vt_fail *fail);
/*
 * The DRBD kernel module for which a resource is written. CONFIG_DRBD_BY_RINGS means 8.4 with one
 * ring and 9 with several, because 8.4 supports no second path.
 */
enum config_drbd { CONFIG_DRBD_BY_RINGS, CONFIG_DRBD_8_4, CONFIG_DRBD_9 };
/*
 * Resolves CONFIG_DRBD_BY_RINGS to the module version for this site. Returns other values
 * unchanged.
 */
enum config_drbd config_drbd_module(const struct config_site *site, enum config_drbd module);
/*
 * Returns the absolute path (a static string) of DRBD's Pacemaker handler for that module: the
 * fence-peer script, or the unfence-peer script if unfence is set.
 */
const char *config_drbd_script(enum config_drbd module, bool unfence);
/*
 * Checks that a DRBD resource file can be generated for the unit. Returns 0, or -EINVAL with the
 * reason in fail if its storage is not DRBD, drbdadm reserves its name, or no ring is configured.
 */
int config_drbd_check_unit(const struct config_site *site, const struct config_unit *u,
			   struct vt_fail *fail);
/* Prints the unit's resource file for /etc/drbd.d. config_drbd_check_unit() must have succeeded. */
void config_emit_drbd(FILE *out, const struct config_site *site, const struct config_unit *u,
		      enum config_drbd module);
/* Prints the part of vmtwind.conf(5) that follows from the unit files: the witnesses. */
void config_emit_vmtwind(FILE *out, const struct config_model *m);

#endif
