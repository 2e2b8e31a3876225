/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The memory that `virsh managedsave` has saved. It belongs to the disks of that moment: a guest
 * that goes on from it with other disks destroys its file systems. So the stamps of the disks are
 * recorded with it, and it is resumed only while they are the same (docs/internals/DISK-FORMAT.md).
 */
#ifndef VMTWIN_VM_UNIT_SAVED_MEMORY_H
#define VMTWIN_VM_UNIT_SAVED_MEMORY_H

#include <libvirt/libvirt.h>

#include "vm/disks/layers.h"

#define VM_SAVE_DIR "/var/lib/libvirt/qemu/save"
#define VM_SAVE_ASIDE_DIR VM_SAVE_DIR "/vmtwin-set-aside" /* DOMAIN/DATE-TIME */

enum vm_memory {
	VM_MEMORY_NONE,
	VM_MEMORY_FITS,
	VM_MEMORY_UNRECORDED, /* no disk is newer than it, but nothing more is known */
	VM_MEMORY_STALE,
};

enum vm_memory vm_memory_judge(virDomainPtr dom, struct vt_disks where);
/* Records the stamps, unless the memory is stale. Call it only just after the save. */
void vm_memory_record(virDomainPtr dom, struct vt_disks where);
/* Gives the record up. A resume that does not end must not be tried again. */
void vm_memory_spend(virDomainPtr dom);
/*
 * Takes the memory from libvirt, and keeps its file. unit may be NULL. Returns 0, or a negative
 * errno with the reason in fail.
 */
int vm_memory_set_aside(virDomainPtr dom, const char *unit, struct vt_fail *fail);

#endif
