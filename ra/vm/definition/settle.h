/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Loads the unit's snapshots and checkpoints into this host's libvirt, before a start and after a
 * live move. libvirt migrates no domain with snapshots, and does not transfer checkpoints. So while
 * the VM moves, the unit's files are the source of truth, and nothing is saved from libvirt. The
 * file .moving in the unit marks that time, for whichever host has the VM afterwards.
 */
#ifndef VMTWIN_RA_VM_DEFINITION_SETTLE_H
#define VMTWIN_RA_VM_DEFINITION_SETTLE_H

#include "ra/vm/vm.h"

/*
 * Switches off the domain's autostart, and sets a managed save aside unless it fits the disks: only
 * the cluster may start the VM, and never from memory that is older than its disks. Then it calls
 * vm_history_restore() with stale, and removes .moving. Returns OCF_SUCCESS, or an error code after
 * printing the exit reason.
 */
enum ocf_code vm_prepare(struct vm *vm, virDomainPtr dom, bool stale);

/*
 * Prepares the domain for a live move: saves it to the unit, creates .moving, and makes libvirt
 * forget the snapshots. Returns 0, or a negative errno with fail filled (-ENOTSUP if a disk is not
 * mirrored).
 */
int vm_prepare_live_move(struct vm *vm, virDomainPtr dom, struct vt_fail *fail);
/* Returns true if the unit has the file .moving. It hangs if the mount does. */
bool vm_has_unfinished_move(const struct vm *vm);
/*
 * Finishes a live move for a VM that runs here: loads its snapshots and checkpoints into libvirt,
 * and removes .moving. Does nothing if that file is absent.
 */
void vm_finish_live_move(struct vm *vm, virDomainPtr dom);
/* Destroys a QEMU that a move has left behind paused. */
void vm_end_stranded(struct vm *vm);

#endif
