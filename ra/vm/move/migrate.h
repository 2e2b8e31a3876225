/* SPDX-License-Identifier: GPL-2.0-or-later */
/* libvirt's migration of the domain through the tunnels, watched until it ends. */
#ifndef VMTWIN_RA_VM_MOVE_MIGRATE_H
#define VMTWIN_RA_VM_MOVE_MIGRATE_H

#include "ra/vm/move/role.h"
#include "ra/vm/move/stream.h"
#include "vm/trial/record.h"

struct vm_migration {
	const char *to;	 /* the other host */
	int handle;	 /* of base/marks/moving.h */
	int waits;	 /* of base/marks/stopping.h, if something may wait for the end; else -1 */
	uint64_t end_ns; /* the deadline, by CLOCK_BOOTTIME */
	const char *limit; /* what sets that end: "the time that ..." */
	/* Is called periodically during a long move, and may bring end_ns forward. May be NULL. */
	void (*review)(const struct vm *vm, struct vm_migration *m);
	long pause_ms; /* the result: how long the guest stood still; -1: not known */
	struct vm_arrival_error {
		int code; /* libvirt's, if the other host's QEMU has failed to start; else 0 */
		char reason[TRIAL_REASON];
	} error;
};

/*
 * Migrates vm->dom through the tunnels, which it takes over, and stores the results in m. Returns 0
 * if libvirt reports that the VM runs on the other host. Else it fills fail, and returns -ENOTSUP
 * if libvirt refuses this VM, -ECANCELED if the move was cancelled, or another negative errno.
 */
int vm_migrate(struct vm *vm, struct link_tunnel *libvirt, struct vm_stream *stream,
	       struct vm_migration *m, struct vt_fail *fail);

#endif
