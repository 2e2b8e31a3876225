/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads what the check needs out of a CIB (what `cibadmin -Q` or `pcs cluster cib` prints). */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_READ_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_READ_H

#include "base/log.h"
#include "crm-config/plan/cib/tree.h"

/*
 * Parses the CIB XML in text and fills in cib. source names the input in messages. Returns 0,
 * or -EINVAL if the text is not a CIB, has a DOCTYPE or an invalid value, or exceeds the tables of
 * cib.h; fail has the reason. cib is valid only on success.
 */
int config_cib_parse(struct config_cib *cib, const char *text, const char *source,
		     struct vt_fail *fail);
/*
 * Fills in cib from a parsed CIB. source names it in messages. Returns 0, or -EINVAL if a
 * value is invalid or the tables of cib.h are too small; fail has the reason.
 */
int config_cib_read(struct config_cib *cib, const xmlDoc *doc, const char *source,
		    struct vt_fail *fail);

#endif
