/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What can be learnt of the units without vmtwind: from their workers, which outlive it. */
#ifndef VMTWIN_MONITORING_STATUS_ALONE_H
#define VMTWIN_MONITORING_STATUS_ALONE_H

#include "base/data/kv.h"

/*
 * Asks the workers of this host's units, and fills reply in the format of vmtwind's reply to
 * `status`. only names one unit, or is "" for all. It takes a few seconds at most. Returns the
 * number of units.
 */
unsigned status_ask_workers(struct vt_kv *reply, const char *only);

#endif
