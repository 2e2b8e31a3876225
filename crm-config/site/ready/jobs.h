/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vmtwin-ready reports each unit's job, and has an interrupted one go on that needs no decision. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_JOBS_H
#define VMTWIN_CRM_CONFIG_SITE_READY_JOBS_H

#include "base/job/report.h"

/* Adds to a signature what changes when a job of the unit begins or ends on this host. */
uint64_t ready_sign_job(uint64_t sum, const char *unit);
/* *job is from host_inspect_domain(). It becomes the job that runs here, if it has no record. */
void ready_tend_job(const struct vt_unitconf *unit, struct vt_job *job);
/* Has the cluster take over a VM that it keeps off, and that somebody has started with libvirt. */
void ready_tend_stray(const struct vt_unitconf *unit, bool disabled, const struct vt_job *job);

#endif
