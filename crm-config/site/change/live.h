/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The running cluster's CIB, and the steps that each change of it takes. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_LIVE_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_LIVE_H

#include "base/log.h"
#include "crm-config/plan/cib/tree.h"

/* To be freed by xmlFreeDoc. NULL: fail says why. */
xmlDoc *cf_live_read(struct vt_fail *fail);

/* 0; or -EPROTO: the CIB's schema is older than what units need, and fail says how to bring it
 * up. */
int cf_live_schema(const xmlDoc *doc, struct vt_fail *fail);

/* Prints the lines that differ, and returns how many. */
unsigned cf_live_show(FILE *out, const xmlDoc *before, const xmlDoc *after);
/* -EINVAL: Pacemaker finds errors in that configuration even if all hosts are well. */
int cf_live_verify(const xmlDoc *doc, FILE *remarks, struct vt_fail *fail);
/* The difference goes into the live CIB, at once or not at all. Sets *changed if it has, or may
 * have. -EAGAIN: the live one is not `before` any more. */
int cf_live_change(const xmlDoc *before, const xmlDoc *after, bool *changed, struct vt_fail *fail);

#endif
