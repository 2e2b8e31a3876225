/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Freezes of a guest's file systems, and short suspensions, that are undone even after a kill. A
 * guest whose file systems vmtwin may have frozen has the marker file VT_RUN_DIR/UNIT.frozen. The
 * process that freezes them holds a lock on it. If that process is killed, the VM's monitor
 * starts a thawer (thawer.h). UNIT.suspended does the same for a guest that vmtwin has suspended
 * for a moment.
 */
#ifndef VMTWIN_VM_RUNNING_QUIESCE_H
#define VMTWIN_VM_RUNNING_QUIESCE_H

#include <libvirt/libvirt.h>
#include <stdbool.h>

#include "base/log.h"

#define VM_QUIESCE_S 20 /* at most, from the end of the freeze */

/*
 * Creates and locks the unit's marker file; call it before the freeze. Returns a handle for
 * vm_quiesce_thaw, or a negative errno (-EBUSY: another process holds it).
 */
int vm_quiesce_mark(const char *unit);
/*
 * Signals to the holder of the marker that it may thaw the file systems now. The ticket, above 0,
 * tells two freezes apart.
 */
void vm_quiesce_release(const char *unit, long ticket);
/* Returns true if vm_quiesce_release was called with this ticket, or if the handle is unusable. */
bool vm_quiesce_is_released(int handle, long ticket);
/* Removes the marker and closes the handle, if no freeze was asked for after all. */
void vm_quiesce_unmark(int handle, const char *unit);
/*
 * Thaws the guest's file systems, removes the marker, and closes the handle. Call it also after a
 * freeze that has failed. Returns how many were still frozen. If they may be frozen now or later,
 * it leaves the marker to a thawer, and returns a negative errno with a sentence in fail.
 */
int vm_quiesce_thaw(int handle, const char *unit, virDomainPtr dom, struct vt_fail *fail);
/* Returns true while the guest may be frozen by vmtwin, or its agent busy with that freeze. */
bool vm_quiesce_is_marked(const char *unit);
/*
 * Ends a suspension that a killed process has left, and starts a thawer for such a freeze. It does
 * not wait for an agent that hangs. dom is NULL if the VM is off. Returns false if the guest may
 * still be frozen.
 */
bool vm_quiesce_clean_up(const char *unit, virDomainPtr dom);

/* Suspends a guest, unless it is paused already. Returns a handle for vm_suspend_end(), or negative
 * errno with fail. */
int vm_suspend(const char *unit, virDomainPtr dom, struct vt_fail *fail);
/* Resumes the guest if vm_suspend() has suspended it, and closes the handle. */
void vm_suspend_end(int handle, const char *unit, virDomainPtr dom);
/* Returns true if vm_suspend() has suspended the guest, and that has not been ended yet. */
bool vm_is_suspended_by_us(const char *unit);
/* Kills the process that has called vm_suspend(). Returns true if it had not ended yet. */
bool vm_suspend_kill_holder(const char *unit);
/* Ends a suspension that a killed process has left. Returns true if there was one, or if a process
 * is still at work. dom is NULL if the VM is off. */
bool vm_suspend_clean_up(const char *unit, virDomainPtr dom);

#endif
