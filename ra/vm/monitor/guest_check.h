/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * guest_check: finds a guest that hangs although its QEMU runs. A needless restart does more harm
 * than a late one, so in doubt the guest counts as well.
 */
#ifndef VMTWIN_RA_VM_MONITOR_GUEST_CHECK_H
#define VMTWIN_RA_VM_MONITOR_GUEST_CHECK_H

#include "ra/vm/vm.h"

/* Checks the parameters. */
enum ocf_code vm_guest_check_valid(const struct ocf_run *run);
/* Before a start. The XML to start from instead, to be freed; NULL: this one. */
char *vm_guest_check_prepare(const struct vm *vm, const char *xml);
/* For each monitor. dom is NULL while the guest cannot answer: it is paused. True: it hangs, and
 * fail says how that is known. */
bool vm_guest_hangs(const struct vm *vm, virDomainPtr dom, struct vt_fail *fail);
/* The last monitor has found so. */
bool vm_guest_has_hung(const struct vm *vm);

#endif
