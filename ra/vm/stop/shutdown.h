/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The guest's own shutdown: it is asked again and again, and gets the time that the stop operation
 * has. */
#ifndef VMTWIN_RA_VM_STOP_SHUTDOWN_H
#define VMTWIN_RA_VM_STOP_SHUTDOWN_H

#include "ra/vm/vm.h"

#define VM_HANG_MS 120000 /* a call of libvirt without an answer for so long will not get one */

struct vm_patience {
	int limit_ms; /* for the whole shutdown */
	int shown;    /* the stop's handle of base/report/stopping.h */
	/* the guest can't be waited for any longer, and fail says why; asked every second */
	bool (*give_up)(const struct vm *vm, const struct vm_patience *p, struct vt_fail *fail);
};

/*
 * Asks the guest to shut down, stop_tries times or, if that is 0, until the limit. The state in
 * which that ended; unless it is off, fail says why it does not help to wait any longer.
 */
enum vm_seen vm_shut_down(struct vm *vm, virDomainPtr dom, const struct vm_patience *patience,
			  const char **what, struct vt_fail *fail);
/*
 * A guest that is paused or asleep hears no request: it is resumed or woken. The state after that;
 * an I/O error that persists has paused it again by then.
 */
enum vm_seen vm_wake(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
		     struct vt_fail *fail);
/* Waits for the end of the domain, limit_ms at the most. VM_UNKNOWN, at once: the connection to
 * libvirt is lost. */
enum vm_seen vm_wait_off(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
			 struct vt_fail *fail);
/* Active: still there in any form. */
bool vm_is_active(enum vm_seen seen);

#endif
