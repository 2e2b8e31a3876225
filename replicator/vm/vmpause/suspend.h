/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The gentle half of a pause. QEMU stops the guest's processors and its clock at once, so that no
 * timeout or watchdog of the guest fires. But a held write can keep it from that, and libvirt may
 * hang. So a thread does this, and nothing relies on it.
 */
#ifndef VMTWIN_VM_VMPAUSE_SUSPEND_H
#define VMTWIN_VM_VMPAUSE_SUSPEND_H

#include <stdbool.h>

/* Starts the thread, which suspends the guest. Without it, the functions below do nothing. */
void suspend_start(const char *domain);
/* Asks the thread to suspend the guest (true), or to restore its earlier state. Does not wait. */
void suspend_want(bool suspended);
/*
 * Returns true if the thread has found the guest running, and so will resume it, whatever pauses it
 * now.
 */
bool suspend_will_resume(void);
/*
 * Returns true if no suspension is wanted, and the thread has restored the guest's earlier state
 * and tried to set its clock.
 */
bool suspend_is_undone(void);

#endif
