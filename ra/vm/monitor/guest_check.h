/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The parameter guest_check: detects a guest that hangs although its QEMU runs. A needless restart
 * does more harm than a late one, so in doubt the guest counts as healthy.
 */
#ifndef VMTWIN_RA_VM_MONITOR_GUEST_CHECK_H
#define VMTWIN_RA_VM_MONITOR_GUEST_CHECK_H

#include "ra/vm/vm.h"

/*
 * Validates the parameters guest_check and guest_timeout. Returns OCF_SUCCESS, or
 * OCF_ERR_CONFIGURED after printing the exit reason.
 */
enum ocf_code vm_guest_check_valid(const struct ocf_run *run);
/*
 * Resets the check before a start. If guest_check is "watchdog", returns a copy of xml with a
 * watchdog that pauses the VM; the caller frees it. Returns NULL if xml is to be used unchanged.
 */
char *vm_guest_check_prepare(const struct vm *vm, const char *xml);
/*
 * Pings the guest agent if guest_check is "agent". Returns true, with the evidence in fail, if it
 * has been silent for guest_timeout. Call it at each monitor. Pass dom NULL while the guest cannot
 * answer, as when it is paused; that resets the timer.
 */
bool vm_guest_detect_hang(const struct vm *vm, virDomainPtr dom, struct vt_fail *fail);
/* Returns true if the last call of vm_guest_detect_hang(), in any process, found the guest hung. */
bool vm_guest_has_hung(const struct vm *vm);

#endif
