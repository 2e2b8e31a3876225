/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The encoding of the messages between the cores (core/msg.h), for CPG and the data link alike. */
#ifndef VMTWIN_PROTOCOL_WIRE_COREMSG_H
#define VMTWIN_PROTOCOL_WIRE_COREMSG_H

#include <stddef.h>
#include <stdint.h>

#include "protocol/core/msg.h"

#ifndef COREMSG_VERSION /* tests build a program with another version */
#define COREMSG_VERSION 2
#endif
/*
 * The range of leases that a unit file may set (base/conf/unitconf.c). A longer one would hold the
 * peer's writes without end (S7).
 */
#define COREMSG_LEASE_MIN_MS 5000
#define COREMSG_LEASE_MAX_MS 600000
#define COREMSG_MAX 4096 /* bytes of an encoded message */

/* Encodes msg into out[COREMSG_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int coremsg_encode(const struct core_msg *msg, uint8_t *out);
/*
 * Decodes a message into msg. Returns 0, -EBADMSG if it is malformed, or -EPROTONOSUPPORT if it
 * comes from a version of vmtwin with another protocol.
 */
int coremsg_decode(struct core_msg *msg, const void *bytes, size_t len);

#endif
