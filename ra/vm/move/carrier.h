/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The child processes of a live move, which die with their parent. The carriers among them relay
 * local sockets through the tunnels to the other host.
 */
#ifndef VMTWIN_RA_VM_MOVE_CARRIER_H
#define VMTWIN_RA_VM_MOVE_CARRIER_H

#include "ra/vm/move/stream.h"
#include "ra/vm/vm.h"

/*
 * Kills the child *pid, if that is above 0, and waits until it is gone, and its connections with
 * it. Sets *pid to 0.
 */
void vm_end_child(pid_t *pid);

/* The source's carriers: one for libvirt's connection, and one for QEMU's if that is used. */
struct vm_carriers {
	struct sockaddr_un libvirt_at; /* libvirt takes it for the other host's libvirt */
	pid_t libvirt, qemu;
};

/*
 * Starts the carriers. They take over the tunnels, which are closed in this process. Returns 0, or
 * -EIO with fail filled. Call vm_carriers_end() afterwards in either case.
 */
int vm_carriers_begin(struct vm_carriers *c, const struct vm *vm, struct link_tunnel *libvirt,
		      struct vm_stream *stream, struct vt_fail *fail);
/* Kills the carriers and removes libvirt's socket. libvirt then aborts a running migration. */
void vm_carriers_end(struct vm_carriers *c);

#endif
