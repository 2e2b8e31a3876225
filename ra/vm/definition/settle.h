/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libvirt here learns what the unit has, before a start and after a live move. It migrates no
 * domain with snapshots, and carries no checkpoints. So while the VM moves, the unit's files say
 * what there is, and nothing is saved from libvirt. The file .moving in the unit marks that time,
 * for whichever host has the VM afterwards.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_SETTLE_H
#define VMTWIN_RA_VM_DEFINITION_SETTLE_H

#include "ra/vm/vm.h"

/* Only the cluster starts the VM, and never from a memory image older than its disks. stale: as of
 * vm_history_restore. Removes the mark. */
enum ocf_code vm_prepare(struct vm *vm, virDomainPtr dom, bool stale);

/* Saves what there is, makes the mark, and has libvirt forget the snapshots. 0 or negative errno.
 */
int vm_unsettle(struct vm *vm, virDomainPtr dom, struct vt_fail *fail);
/* The mark is there. This hangs if the mount does. */
bool vm_is_unsettled(const struct vm *vm);
/* For a VM that runs here, if the mark is there. */
void vm_settle(struct vm *vm, virDomainPtr dom);
/* Destroys a QEMU that a move has left behind paused. */
void vm_end_stranded(struct vm *vm);

#endif
