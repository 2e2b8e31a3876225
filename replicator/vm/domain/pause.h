/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a VM's definition means for a pause. */
#ifndef VMTWIN_VM_DOMAIN_PAUSE_H
#define VMTWIN_VM_DOMAIN_PAUSE_H

#include "vm/domain/layers.h"

/* What makes the paused VM a danger or a hindrance to its successor on the other host. status: as
 * vm_status_read() gives it, or NULL. directory: the unit's. "it uses ..."; NULL: nothing. */
const char *vm_pause_obstacle(const char *status, const char *directory);
/* If a write to one of its disks gets ENOSPC, QEMU repeats it later, and nobody sees an error.
 * It reads the heads of images. */
bool vm_repeats_writes(const char *status, struct vt_disks where);

#endif
