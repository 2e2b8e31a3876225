/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The thawer is a process that tries to thaw a guest until that works, or the guest has ended. So
 * no command and no monitor has to wait for an agent that hangs, and a guest that freezes late is
 * thawed also while the cluster is in maintenance.
 */
#ifndef VMTWIN_VM_RUNNING_THAWER_H
#define VMTWIN_VM_RUNNING_THAWER_H

#include <libvirt/libvirt.h>

/*
 * Starts a thawer for the unit's running domain, and waits a moment for its end. It shares the lock
 * that handle has on the file `mark`, and removes that file when it is done. If it cannot be
 * started or is killed, the file stays.
 */
void vm_thawer_start(const char *unit, virDomainPtr dom, int handle, const char *mark);

#endif
