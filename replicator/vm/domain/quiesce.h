/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A guest whose file systems vmtwin may have frozen has the file VT_RUN_DIR/UNIT.frozen. Whoever
 * freezes them holds a lock on it. If that process is killed, the VM's agent thaws them.
 * UNIT.suspended is the same for a guest that vmtwin has suspended for a moment.
 */
#ifndef VMTWIN_VM_DOMAIN_QUIESCE_H
#define VMTWIN_VM_DOMAIN_QUIESCE_H

#include <libvirt/libvirt.h>
#include <stdbool.h>

#include "base/log.h"

#define VM_QUIESCE_S 20 /* at most, from the end of the freeze */

/* Its guest agent answers, and nobody has frozen them. */
bool vm_is_thawed(virDomainPtr dom);
/* Before the freeze. A handle, or negative errno; -EBUSY: another process has one. */
int vm_quiesce_mark(const char *unit);
/* Tells that process that it may thaw them now. The ticket, above 0, tells two freezes apart. */
void vm_quiesce_release(const char *unit, long ticket);
bool vm_quiesce_is_released(int handle, long ticket);
/* Closes the handle. How many file systems were still frozen; -1: they may stay so. dom NULL: they
 * were not frozen after all. */
int vm_quiesce_thaw(int handle, const char *unit, virDomainPtr dom);
/* Thaws what a killed process has left. False: the guest may be frozen. dom NULL: it is off. */
bool vm_quiesce_tidy(const char *unit, virDomainPtr dom);

/* Suspends a guest, unless it is paused already. Returns a handle for vm_suspend_end(), or negative
 * errno with fail. */
int vm_suspend(const char *unit, virDomainPtr dom, struct vt_fail *fail);
/* Resumes the guest if vm_suspend() has suspended it, and closes the handle. */
void vm_suspend_end(int handle, const char *unit, virDomainPtr dom);
/* Ends a suspension that a killed process has left. Returns true if there was one, or if a process
 * is still at work. dom is NULL if the VM is off. */
bool vm_suspend_tidy(const char *unit, virDomainPtr dom);

#endif
