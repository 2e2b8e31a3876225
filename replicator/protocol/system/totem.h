/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads corosync's running state: its timeouts, the quorum device, and the rings' counters. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_TOTEM_H
#define VMTWIN_PROTOCOL_SYSTEM_TOTEM_H

#include "base/data/kv.h"
#include "base/log.h"
#include "base/conf/timing.h"
#include "base/report/rings.h"

/*
 * Fills `timing` with corosync's current timeouts and quorum settings, using the default for each
 * value that corosync does not report. It blocks while corosync hangs, so the caller must guard
 * against that. Returns 0, or -EAGAIN with a message in `fail` if corosync does not answer.
 */
int vt_totem_load(struct vt_cluster_timing *timing, struct vt_fail *fail);
/*
 * Initialises `facts` with the keys "device" and "device-votes" (docs/internals/CONTROL.md). Leaves
 * it empty if there is no quorum device, or if corosync does not answer.
 */
void vt_totem_device(struct vt_kv *facts);
/* Returns this host's node id, or 0 if corosync does not answer. */
uint32_t vt_totem_own_id(void);
/* Fills samples with corosync's counters of its first count rings to that node. */
void vt_totem_rings(uint32_t node, struct vt_ring_sample *samples, unsigned count);

#endif
