/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a VM's definition means for a pause. */
#ifndef VMTWIN_VM_RUNNING_PAUSE_H
#define VMTWIN_VM_RUNNING_PAUSE_H

#include "vm/disks/layers.h"

/*
 * Returns why the paused VM would endanger or hinder its successor on the other host, as a constant
 * text such as "it uses ...", or NULL if it would not. status comes from vm_status_read(), and may
 * be NULL; directory is the unit's.
 */
const char *vm_pause_obstacle(const char *status, const char *directory);
/*
 * Returns true if, for all of the VM's disks, QEMU retries a write that gets ENOSPC later, so that
 * nobody sees an error. status comes from vm_status_read(). Reads the headers of images.
 */
bool vm_repeats_writes(const char *status, struct vt_disks where);

#endif
