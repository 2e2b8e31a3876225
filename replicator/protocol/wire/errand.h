/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The messages of an errand, in the CPG group "vmtwin-errands" (docs/internals/PROTOCOL.md):
 * version u8, kind u8, then all fields in the order of the struct. A text is its length u32, its
 * bytes and a NUL.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_ERRAND_H
#define VMTWIN_PROTOCOL_WIRE_ERRAND_H

#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define ERRAND_TEXT_MAX (256u << 10) /* bytes of a text, its NUL included */
#define ERRAND_PACKET_MAX (2 * ERRAND_TEXT_MAX + 1024)

/* In the place of an exit code: the job that the errand "follow" asks about is still running. */
#define ERRAND_GOES_ON 255
#define ERRAND_INTERRUPTED 130 /* Ctrl-C has ended a relayed command, which has said so */
/* This environment variable is set for a job that the errand "begin" has started. */
#define ERRAND_ASKED "VMTWIN_ERRAND"
/* With these words every release answers an errand that it does not know. */
#define ERRAND_NOT_KNOWN "its release cannot do this; upgrade vmtwin there"

enum errand_kind {
	ERRAND_CALL = 1, /* a command searches for a host */
	ERRAND_TICKET,	 /* that host allows one request */
	ERRAND_REQUEST,
	ERRAND_REPLY,
};

struct errand_msg {
	enum errand_kind kind;
	uint64_t call;			 /* chosen by the command, and repeated in the answers */
	uint64_t ticket;		 /* chosen by the host */
	uint8_t code;			 /* of a reply: an exit code */
	char host[VT_HOST_NAME_MAX + 1]; /* the host that is asked */
	char what[16];			 /* the errand's name */
	char unit[VT_UNIT_NAME_MAX + 1];
	/*
	 * `file` is a unit file, and `text` the errand's input or output. NULL is encoded as "".
	 * After decoding, both point into the packet.
	 */
	const char *file, *text;
};

/* Encodes msg into out[ERRAND_PACKET_MAX]. Returns the length in bytes, or -EMSGSIZE. */
int errand_encode(const struct errand_msg *msg, uint8_t *out);
/*
 * Decodes a packet into msg, whose file and text then point into it. Returns 0, -EPROTONOSUPPORT
 * for another version, or -EBADMSG. On success, msg->unit is a valid name or "".
 */
int errand_decode(struct errand_msg *msg, const void *packet, size_t len);

#endif
