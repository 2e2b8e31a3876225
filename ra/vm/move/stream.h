/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The socket for QEMU's own stream of a move. It has the same path on both hosts: the source's
 * libvirt connects to it, and the destination's QEMU listens there.
 */
#ifndef VMTWIN_RA_VM_MOVE_STREAM_H
#define VMTWIN_RA_VM_MOVE_STREAM_H

#include <sys/un.h>

#include "protocol/link/tunnel.h"

struct vm_stream {
	struct sockaddr_un at; /* its path is "" if there is no such stream */
	struct vl_tunnel tunnel;
};

#define VM_NO_STREAM ((struct vm_stream){.tunnel.fd = -1})

/* Makes the place for the socket. False: the memory has to go through libvirt. */
bool vm_stream_prepare(struct vm_stream *s, const char *domain, const char *move_id, bool receives);
bool vm_stream_is_used(const struct vm_stream *s);
/* At the destination: waits for the source, and passes its stream to the domain's QEMU. */
void vm_stream_receive(struct vm_stream *s, const char *domain);
/* Also closes the tunnel. */
void vm_stream_end(struct vm_stream *s);

#endif
