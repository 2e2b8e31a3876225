/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A power device may die together with its host. What a site with a file of its own does about
 * that. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_FALL_BACK_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_FALL_BACK_H

#include "crm-config/plan/cib/build.h"

/*
 * For each fence device of the two hosts in doc, whoever configured it: it is tried again after it
 * has failed. If the site has fence_vmtwin, that becomes the last level, and the devices before it
 * get one short try. Values and levels that are there stay. 0, or negative errno with fail.
 */
int cf_fall_back(xmlDoc *doc, const struct cf_model *m, struct vt_fail *fail);
/* A device that has CF_WRONG_BMC in before keeps that in after, unless it gets another address. */
void cf_keep_disarmed(const xmlDoc *before, xmlDoc *after);

#endif
