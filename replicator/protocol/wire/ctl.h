/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Framing of the control socket: libqb's own message header, then the encoded key/value set. Both
 * sides use it: client (agents, command) and server (master). Byte order is the host's: the socket
 * is local. What the keys mean: ipc/client.h.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_CTL_H
#define VMTWIN_PROTOCOL_WIRE_CTL_H

#include <stddef.h>
#include <sys/types.h>

#include "base/data/kv.h"

/* Bytes of a message, header included. */
#define VT_CTL_MSG_MAX 16384
#define VT_CTL_MSG_ID 1 /* the only message id */

/*
 * Encodes kv as a request into out[cap]. Returns the message's size in bytes, or -EMSGSIZE if kv is
 * marked failed or does not fit.
 */
ssize_t vt_ctl_encode_request(const struct vt_kv *kv, void *out, size_t cap);
/*
 * Encodes kv as a reply into out[cap]. Returns the message's size in bytes, or -EMSGSIZE if kv is
 * marked failed or does not fit.
 */
ssize_t vt_ctl_encode_reply(const struct vt_kv *kv, void *out, size_t cap);
/* Decodes a request of len bytes into kv. Returns 0, or -EBADMSG with kv empty. */
int vt_ctl_decode_request(struct vt_kv *kv, const void *msg, size_t len);
/* Decodes a reply of len bytes into kv. Returns 0, or -EBADMSG with kv empty. */
int vt_ctl_decode_reply(struct vt_kv *kv, const void *msg, size_t len);

#endif
