/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A frame's payload in fewer bytes. Each is packed by itself: none tells anything of another. */
#ifndef VMTWIN_PROTOCOL_WIRE_PACK_H
#define VMTWIN_PROTOCOL_WIRE_PACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* These numbers are on the data link. ZEROES takes no bytes. */
enum pack_codec { PACK_NONE, PACK_ZEROES, PACK_LZ4, PACK_ZSTD, PACK_CODECS };

/* What the codecs work with. All zero at first; it grows when it is needed. */
struct packer {
	struct ZSTD_CCtx_s *zstd_out;
	struct ZSTD_DCtx_s *zstd_in;
	uint8_t *packed; /* pack_shrink's result */
};

bool pack_is_zeroes(const void *data, size_t length); /* length > 0 */
/* By LZ4 or ZSTD, at most VF_PAYLOAD_MAX bytes. The length of p->packed; 0: it does not lose a
 * sixteenth, or there is no memory. */
size_t pack_shrink(struct packer *p, enum pack_codec codec, const void *data, size_t length);
/* Fills exactly out[length]. 0, -EBADMSG or -ENOMEM. */
int pack_expand(struct packer *p, enum pack_codec codec, const void *packed, size_t packed_length,
		void *out, size_t length);
void pack_free(struct packer *p);

#endif
