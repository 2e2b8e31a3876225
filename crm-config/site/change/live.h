/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads, verifies and changes the CIB of the running cluster. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_LIVE_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_LIVE_H

#include "base/log.h"
#include "crm-config/plan/cib/tree.h"

/* Returns the live CIB, to be freed with xmlFreeDoc(), or NULL with the reason in fail. */
xmlDoc *config_live_read(struct vt_fail *fail);

/*
 * Checks that the CIB's schema is new enough for units. Returns 0, or -EPROTO, and fail says how to
 * upgrade it.
 */
int config_live_check_schema(const xmlDoc *doc, struct vt_fail *fail);

/* Prints the lines in which the two CIBs' normal forms differ. Returns their number. */
unsigned config_live_show(FILE *out, const xmlDoc *before, const xmlDoc *after);
/*
 * Runs crm_verify on doc, assuming that all hosts are healthy; its messages go to remarks. Returns
 * 0, -EINVAL if Pacemaker finds errors, or another negative errno. fail has the reason.
 */
int config_live_verify(const xmlDoc *doc, FILE *remarks, struct vt_fail *fail);
/*
 * Applies the difference between before and after to the live CIB atomically, and verifies the
 * result. Sets *changed if the CIB has changed or may have. Returns 0, -EAGAIN if the live CIB no
 * longer equals before, or another negative errno. fail has the reason.
 */
int config_live_change(const xmlDoc *before, const xmlDoc *after, bool *changed,
		       struct vt_fail *fail);

#endif
