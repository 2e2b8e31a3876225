/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How an administrator's groups and constraints would leave a VM off: struct cf_snag. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_SNAGS_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_SNAGS_H

#include "crm-config/plan/cib/tree.h"

/* Fills the snags of cib, whose VMs know their copies already (bind.h). False: out of memory. */
bool cf_cib_snags(struct cf_cib *cib, const xmlNode *configuration);

#endif
