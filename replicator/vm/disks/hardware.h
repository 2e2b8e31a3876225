/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out what status shows of a VM's virtual hardware (base/ready/hardware.h). Reads only. */
#ifndef VMTWIN_VM_DISKS_HARDWARE_H
#define VMTWIN_VM_DISKS_HARDWARE_H

#include "base/ready/hardware.h"
#include "vm/disks/layers.h"

/*
 * Fills in *out. next_xml is the definition with which the VM would start, and live_xml that of the
 * running VM, or NULL if it does not run on this host. Without either, nothing is known.
 */
void vm_hardware_inspect(const char *live_xml, const char *next_xml, struct vt_disks where,
			 struct vt_hardware *out);

#endif
