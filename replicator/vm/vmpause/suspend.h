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
/* The guest is to be suspended, or to be as it was before. */
void suspend_want(bool suspended);
/* The thread has found the guest running, and will resume it, whatever pauses it now. */
bool suspend_will_resume(void);
/* It is as it was before, and has been told the time. */
bool suspend_is_undone(void);

#endif
