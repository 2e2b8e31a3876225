/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Between two monitors: a process of its own looks after the definition, the live one too,
 * snapshots, checkpoints, TPM and NVRAM as soon as they are written, so that a power cut a moment
 * later does not undo a change. libvirt has no event for most of these changes, but each one is a
 * file. The process ends with the VM's QEMU.
 */
#ifndef VMTWIN_RA_VM_MONITOR_SAVER_H
#define VMTWIN_RA_VM_MONITOR_SAVER_H

#include "ra/vm/vm.h"

/*
 * One process at a time follows. Waits for its turn, at most limit_ms, and passes on to Pacemaker's
 * log what the process between the monitors had to say. Returns what vm_saver_done() takes; -1,
 * which that takes too: it was too late, or there is no place for the lock.
 */
int vm_saver_turn(const struct vm *vm, int limit_ms);
void vm_saver_done(int turn);
/* Starts the process if the VM runs here and has none. Only from a process without threads. */
void vm_saver_start(struct vm *vm);

#endif
