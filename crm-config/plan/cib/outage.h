/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster settings that let guests survive a network outage (docs/guide/FAILURES.md). */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_OUTAGE_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_OUTAGE_H

#include "base/conf/hostconf.h"
#include "crm-config/plan/cib/build.h"
#include "crm-config/plan/cib/cib.h"

/*
 * Returns the reason why this cluster cannot be configured to pause guests, as a static string such
 * as "the cluster has ...", or NULL if there is none.
 */
const char *config_outage_obstacle(const struct config_cib *cib, const struct vt_hostconf *host);
/*
 * Returns the reason why the unit's guest cannot be paused with the current configuration, as a
 * static string, or NULL if it can be paused.
 */
const char *config_pause_obstacle(const struct config_cib *cib, const struct vt_hostconf *host,
				  const char *unit);
/*
 * Returns true if no-quorum-policy is freeze: Pacemaker leaves a host's resources running when it
 * loses quorum.
 */
bool config_freezes(const struct config_cib *cib);
/* Returns true if n is a fence_vmtwin device that only delays another device. n may be NULL. */
bool config_is_delay(const xmlNode *n);
/*
 * Adapts doc to wanted->pauses. If that is set, a VM that is found on both hosts is stopped on only
 * one. With wanted->site, each power device before fence_vmtwin gets a device that delays it if the
 * site pauses and has a quorum device, and loses it otherwise. A delayed device runs one action at
 * a time.
 */
void config_outage_configure(xmlDoc *doc, const struct config_model *m,
			     const struct config_wanted *wanted);

#endif
