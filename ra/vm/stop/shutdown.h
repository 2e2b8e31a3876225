/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Graceful shutdown: the guest is asked repeatedly, within the stop operation's time limit. */
#ifndef VMTWIN_RA_VM_STOP_SHUTDOWN_H
#define VMTWIN_RA_VM_STOP_SHUTDOWN_H

#include "ra/vm/vm.h"

#define VM_HANG_MS 120000 /* a call of libvirt without an answer for so long will not get one */

struct vm_shutdown_limits {
	int limit_ms; /* for the whole shutdown */
	int shown;    /* the stop's handle of base/marks/stopping.h */
	/* Is called every second. Returns true, with the reason in fail, to end the wait. */
	bool (*give_up)(const struct vm *vm, const struct vm_shutdown_limits *p,
			struct vt_fail *fail);
};

/*
 * Asks the guest to shut down, stop_tries times or, if that is 0, until the limit. Returns the
 * domain's last state, which *what describes. If the guest still runs, fail says why the wait has
 * ended.
 */
enum vm_seen vm_shut_down(struct vm *vm, virDomainPtr dom, const struct vm_shutdown_limits *limits,
			  const char **what, struct vt_fail *fail);
/*
 * Resumes a paused guest or wakes a sleeping one, so that it can receive a shutdown request. Waits
 * about limit_ms at most. Returns the state afterwards, which *what describes; a persistent I/O
 * error has paused the guest again by then.
 */
enum vm_seen vm_wake(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
		     struct vt_fail *fail);
/*
 * Waits at most limit_ms for the domain to stop. Returns its last state, which *what describes.
 * Returns VM_UNKNOWN at once, with fail filled, if the connection to libvirt is lost.
 */
enum vm_seen vm_wait_off(struct vm *vm, virDomainPtr dom, int limit_ms, const char **what,
			 struct vt_fail *fail);
/* Returns true for every state but VM_NONE and VM_OFF, so also for VM_UNKNOWN. */
bool vm_is_active(enum vm_seen seen);

#endif
