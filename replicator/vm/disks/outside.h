/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Disks whose newest data is on one host only. That host records them with the saved definition
 * (struct vm_disk): the other host cannot find out by itself, because it may have files of the same
 * names.
 */
#ifndef VMTWIN_VM_DISKS_OUTSIDE_H
#define VMTWIN_VM_DISKS_OUTSIDE_H

#include "vm/disks/disks.h"

/*
 * Fills the disk entries of fresh from def: what the VM runs with, is about to run with, or has run
 * with (fresh->off). at is where the directory's files are read; old is the last saved record.
 */
void vm_outside_record(const struct def_vm *def, const char *directory, const char *at,
		       const struct vm_saved *old, struct vm_saved *fresh);

#endif
