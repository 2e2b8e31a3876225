/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints a configuration in the formats of Pacemaker, pcs, crmsh, corosync, DRBD and vmtwind. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_EMIT_EMIT_H
#define VMTWIN_CRM_CONFIG_PLAN_EMIT_EMIT_H

#include <stdio.h>

#include "crm-config/plan/cib/build.h"

/* Prints doc, a result of cf_cib_build(), as XML. */
void cf_emit_cib(FILE *out, const xmlDoc *doc);
/* Prints doc, a result of cf_cib_build(), as pcs commands for a shell. */
void cf_emit_pcs(FILE *out, const xmlDoc *doc);
/* Prints doc, a result of cf_cib_build(), as input for `crm configure`. See cf_crm_check_values().
 */
void cf_emit_crm(FILE *out, const xmlDoc *doc);
/* Checks that crmsh can take all values in doc. Returns 0, or -ENOTSUP with the value in fail. */
int cf_crm_check_values(const xmlDoc *doc, struct vt_fail *fail);
/* Prints the site's corosync.conf(5). Returns 0, or -EINVAL with fail if no ring is configured. */
int cf_emit_corosync(FILE *out, const struct cf_model *m, struct vt_fail *fail);
/* DRBD's kernel module, for which a resource is written. By rings: 8.4 with one, 9 with several,
 * since 8.4 knows no second path. */
enum cf_drbd { CF_DRBD_BY_RINGS, CF_DRBD_8_4, CF_DRBD_9 };
/* Resolves CF_DRBD_BY_RINGS to the module version for this site. Returns other values unchanged. */
enum cf_drbd cf_drbd_module(const struct cf_site *site, enum cf_drbd module);
/*
 * Returns the absolute path (a static string) of DRBD's Pacemaker handler for that module: the
 * fence-peer script, or the unfence-peer script if unfence is set.
 */
const char *cf_drbd_script(enum cf_drbd module, bool unfence);
/*
 * Checks that a DRBD resource file can be generated for the unit. Returns 0, or -EINVAL with the
 * reason in fail if its storage is not DRBD, drbdadm reserves its name, or no ring is configured.
 */
int cf_drbd_check_unit(const struct cf_site *site, const struct cf_unit *u, struct vt_fail *fail);
/* Prints the unit's resource file for /etc/drbd.d. cf_drbd_check_unit() must have succeeded. */
void cf_emit_drbd(FILE *out, const struct cf_site *site, const struct cf_unit *u,
		  enum cf_drbd module);
/* Prints the part of vmtwind.conf(5) that follows from the unit files: the witnesses. */
void cf_emit_vmtwind(FILE *out, const struct cf_model *m);

#endif
