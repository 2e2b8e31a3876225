/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A crashed guest is left alone for a while if its memory is wanted, as on a host without a
 * cluster.
 */
#ifndef VMTWIN_RA_VM_MONITOR_CRASH_H
#define VMTWIN_RA_VM_MONITOR_CRASH_H

#include "ra/vm/vm.h"

#define VM_CRASH_KEPT_MIN 30 /* docs/reference/FAILURE-MODES.md states it */

/*
 * Returns why the domain is not to be restarted yet, in words that follow "the VM is", or NULL. It
 * has to be called at each monitor, with dom NULL unless the domain is VM_BROKEN. It hangs if QEMU
 * does.
 */
const char *vm_crash_is_kept(const struct vm *vm, virDomainPtr dom);

#endif
