/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Configures fallback fencing, because a power device may fail together with its host. This applies
 * only to sites that have a site file.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_FALL_BACK_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_FALL_BACK_H

#include "crm-config/plan/cib/build.h"

/*
 * Changes doc so that each fence device of the two hosts, whoever configured it, is retried after a
 * failure. If the site uses fence_vmtwin, that becomes the last level, and the devices before it
 * get one short try. Existing values and levels are kept. Does nothing without a site file. Returns
 * 0, or a negative errno with the reason in fail.
 */
int config_configure_fallback_fencing(xmlDoc *doc, const struct config_model *m,
				      struct vt_fail *fail);
/*
 * Keeps disarmed fence devices disarmed: a device whose pcmk_host_list is CONFIG_WRONG_BMC in
 * `before` gets that value in `after` too, unless its address has changed.
 */
void config_keep_disarmed(const xmlDoc *before, xmlDoc *after);

#endif
