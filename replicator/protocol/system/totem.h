/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The times that corosync works with, from its map of what is in force. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_TOTEM_H
#define VMTWIN_PROTOCOL_SYSTEM_TOTEM_H

#include "base/data/kv.h"
#include "base/log.h"
#include "base/conf/timing.h"
#include "base/report/rings.h"

/* May block as long as corosync does: guard it. 0; -EAGAIN: corosync does not answer. What it does
 * not tell is its default. */
int vt_totem_load(struct vt_cluster_timing *timing, struct vt_fail *fail);
/* The keys "device" and "device-votes" (docs/internals/CONTROL.md), if there is a quorum device. */
void vt_totem_device(struct vt_kv *facts);
/* Returns this host's node id, or 0 if corosync does not answer. */
uint32_t vt_totem_own_id(void);
/* Fills samples with corosync's counters of its first count rings to that node. */
void vt_totem_rings(uint32_t node, struct vt_ring_sample *samples, unsigned count);

#endif
