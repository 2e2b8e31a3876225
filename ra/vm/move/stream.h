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
	struct link_tunnel tunnel;
};

#define VM_NO_STREAM ((struct vm_stream){.tunnel.fd = -1})

/*
 * Creates the socket's directory and sets s->at. Set receives at the destination. Returns false if
 * the socket cannot be used; the memory then has to go through libvirt.
 */
bool vm_stream_prepare(struct vm_stream *s, const char *domain, const char *move_id, bool receives);
/* Returns true if vm_stream_prepare() has succeeded and the stream has not been ended. */
bool vm_stream_is_used(const struct vm_stream *s);
/* At the destination: waits for the source, and passes its stream to the domain's QEMU. */
void vm_stream_receive(struct vm_stream *s, const char *domain);
/* Closes the tunnel, removes the socket and its directory, and marks s as unused. */
void vm_stream_end(struct vm_stream *s);

#endif
