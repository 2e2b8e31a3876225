/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What can be learnt of the units without vmtwind: from their workers, which outlive it. */
#ifndef VMTWIN_MONITORING_STATUS_ALONE_H
#define VMTWIN_MONITORING_STATUS_ALONE_H

#include "base/data/kv.h"

/*
 * Fills reply as vmtwind's own to `status`, of the units that are configured here (only: of that
 * one; "": of all), within a few seconds. How many there are.
 */
unsigned sa_ask_workers(struct vt_kv *reply, const char *only);

#endif
