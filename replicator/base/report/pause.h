/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether the cluster is configured to leave a paused guest alone. vmtwin-ready finds that out
 * beforehand, because nobody can be asked at the end of a lease. The data is safe whatever it says.
 */
#ifndef VMTWIN_BASE_REPORT_PAUSE_H
#define VMTWIN_BASE_REPORT_PAUSE_H

#include "base/data/kv.h"

/* With the id of a power device, that of the fence_vmtwin which delays it. */
#define VT_WAIT_DEVICE "wait-"

/* What vmtwin-vmpause says to the worker, a byte in each packet. */
enum vt_pause_word { VT_GUEST_GOES_ON, VT_HAND_WRITES_BACK };

/* With this option it only judges a pause, and ends with 0 or VT_PAUSE_UNSAFE. */
#define VT_PAUSE_JUDGE "--judge"
#define VT_PAUSE_UNSAFE 3

/* obstacle: "the cluster has ..."; NULL: there is none. */
void vt_pause_note(const char *unit, const char *obstacle);
/* NULL, or a text that may lie in room. It never blocks. */
const char *vt_pause_obstacle(const char *unit, struct vt_kv *room);

#endif
