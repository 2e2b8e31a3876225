/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The processes of a move that die with their parent, and among them the tunnels' ends. */
#ifndef VMTWIN_RA_VM_MOVE_CARRIER_H
#define VMTWIN_RA_VM_MOVE_CARRIER_H

#include "ra/vm/move/stream.h"
#include "ra/vm/vm.h"

/* Returns when the child is gone, and its connections with it. */
void vm_end_child(pid_t *pid);

/* At the source: one for libvirt's connection, and one for QEMU's if that is used. */
struct vm_carriers {
	struct sockaddr_un libvirt_at; /* libvirt takes it for the other host's libvirt */
	pid_t libvirt, qemu;
};

/* They take the tunnels over, which end with them. vm_carriers_end follows in any case. */
int vm_carriers_begin(struct vm_carriers *c, const struct vm *vm, struct vl_tunnel *libvirt,
		      struct vm_stream *stream, struct vt_fail *fail);
/* Without them libvirt gives the migration up. */
void vm_carriers_end(struct vm_carriers *c);

#endif
