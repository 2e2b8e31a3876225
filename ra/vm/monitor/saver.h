/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The saver, a background process that works between two monitors. It saves the definition (the
 * live one too), snapshots, checkpoints, TPM and NVRAM as soon as they are written, so that a power
 * cut a moment later does not undo a change. libvirt has no event for most of these changes, so it
 * watches their files. It ends with the VM's QEMU.
 */
#ifndef VMTWIN_RA_VM_MONITOR_SAVER_H
#define VMTWIN_RA_VM_MONITOR_SAVER_H

#include "ra/vm/vm.h"

/*
 * Takes the lock that lets one process at a time save the domain, waiting at most limit_ms, and
 * copies the saver's pending messages to Pacemaker's log. Returns a handle for vm_saver_unlock(),
 * or -1 on timeout or if the lock file cannot be opened.
 */
int vm_saver_lock(const struct vm *vm, int limit_ms);
/* Releases the lock of vm_saver_lock(). Does nothing if turn is -1. */
void vm_saver_unlock(int turn);
/* Forks the saver if the VM runs here and has none. The caller must have no threads. */
void vm_saver_start(struct vm *vm);

#endif
