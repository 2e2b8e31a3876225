/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The payload of FRAME_HELLO, the first frame that each end sends on a new data link. It names the
 * sender, the unit, the pairing, and the expected incarnation of the peer. Any mismatch ends the
 * connection at both ends, because messages of another pairing must be ignored.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_HELLO_H
#define VMTWIN_PROTOCOL_WIRE_HELLO_H

#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define HELLO_MAX 256 /* bytes of an encoded hello */

struct hello {
	uint16_t version; /* FRAME_VERSION of the sender */
	char unit[VT_UNIT_NAME_MAX + 1];
	uint8_t unit_id[16];
	uint64_t pairing;
	uint64_t self; /* incarnation of the sender's worker */
	uint64_t peer; /* incarnation that it expects at the other end */
};

/*
 * Encodes hello into out[HELLO_MAX]. Returns the length in bytes, or -EMSGSIZE, which cannot happen
 * if the unit's name is NUL-terminated.
 */
int hello_encode(const struct hello *hello, uint8_t *out);
/*
 * Decodes a payload into hello. Returns 0, -EBADMSG if it is not a hello, or -EPROTONOSUPPORT for
 * another version. In that case only hello->version is set, so that a message can name it.
 */
int hello_decode(struct hello *hello, const void *payload, size_t len);

#endif
