/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What lets the guests of a site outlast an outage of its network (docs/guide/FENCING.md). */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_OUTAGE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_OUTAGE_H

#include "base/conf/hostconf.h"
#include "crm-config/plan/cib/build.h"
#include "crm-config/plan/cib/cib.h"

/* Why no guest may be paused in this cluster, whatever is configured: "the cluster has ...". NULL:
 * there is no such reason. */
const char *cf_outage_obstacle(const struct cf_cib *cib, const struct vt_hostconf *host);
/* The same for that unit's guest, with the configuration as it is. */
const char *cf_pause_obstacle(const struct cf_cib *cib, const struct vt_hostconf *host,
			      const char *unit);
/* Pacemaker leaves the resources of a host without quorum alone. */
bool cf_freezes(const struct cf_cib *cib);
/* That resource, or NULL, is a device which only delays another one. */
bool cf_is_delay(const xmlNode *n);
/*
 * Completes doc as wanted->pauses says. A VM that is found on both hosts is stopped only on one.
 * With wanted->site, each power device before fence_vmtwin gets a device that delays it, or loses
 * that. A device that is delayed runs one action at a time.
 */
void cf_outage_configure(xmlDoc *doc, const struct cf_model *m, const struct cf_wanted *wanted);

#endif
