/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The encoding of the messages between the cores (core/msg.h), for CPG and the data link alike. */
#ifndef VMTWIN_PROTOCOL_WIRE_COREMSG_H
#define VMTWIN_PROTOCOL_WIRE_COREMSG_H

#include <stddef.h>
#include <stdint.h>

#include "protocol/core/msg.h"

#ifndef VX_VERSION /* tests build a program of another one */
#define VX_VERSION 2
#endif
/*
 * The range of leases that a unit file may set (base/conf/unitconf.c). A longer one would hold the
 * peer's writes without end (S7).
 */
#define VX_LEASE_MIN_MS 5000
#define VX_LEASE_MAX_MS 600000
#define VX_MAX 4096 /* bytes of an encoded message */

/* Encodes msg into out[VX_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int vx_encode(const struct vc_msg *msg, uint8_t *out);
/*
 * Decodes a message into msg. Returns 0, -EBADMSG if it is malformed, or -EPROTONOSUPPORT if it
 * comes from a version of vmtwin with another protocol.
 */
int vx_decode(struct vc_msg *msg, const void *bytes, size_t len);

#endif
