/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records whether the cluster is configured to leave a paused guest alone. vmtwin-ready checks that
 * in advance, because nobody can be asked at the end of a lease. The data is safe either way.
 */
#ifndef VMTWIN_BASE_READY_PAUSE_H
#define VMTWIN_BASE_READY_PAUSE_H

#include "base/data/kv.h"

/* This prefix and a power device's id form the id of the fence_vmtwin device that delays it. */
#define VT_WAIT_DEVICE "wait-"

/* The messages from vmtwin-vmpause to the worker, one byte in each packet. */
enum vt_pause_word { VT_GUEST_GOES_ON, VT_HAND_WRITES_BACK };

/* With this option, vmtwin-vmpause only judges a pause, and exits with 0 or VT_PAUSE_UNSAFE. */
#define VT_PAUSE_JUDGE "--judge"
#define VT_PAUSE_UNSAFE 3

/*
 * Records why the unit's guest cannot be left paused, as in "the cluster has ...". obstacle is NULL
 * if nothing prevents it.
 */
void vt_pause_note(const char *unit, const char *obstacle);
/*
 * Returns why the unit's guest cannot be left paused, or NULL if nothing prevents it. A cluster
 * that has not been checked yet counts as an obstacle. The text may point into room. Never blocks.
 */
const char *vt_pause_obstacle(const char *unit, struct vt_kv *room);

#endif
