/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compression of frames' payloads. Each payload is compressed by itself, so none reveals anything
 * about another.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_PACK_H
#define VMTWIN_PROTOCOL_WIRE_PACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* These numbers are on the data link. ZEROES takes no bytes. */
enum pack_codec { PACK_NONE, PACK_ZEROES, PACK_LZ4, PACK_ZSTD, PACK_CODECS };

/* The codecs' contexts and buffer. Start with all zero; they are allocated on first use. */
struct packer {
	struct ZSTD_CCtx_s *zstd_out;
	struct ZSTD_DCtx_s *zstd_in;
	uint8_t *packed; /* pack_shrink's result */
};

/* Returns true if all `length` bytes are zero. length must not be 0. */
bool pack_is_zeroes(const void *data, size_t length);
/*
 * Compresses at most FRAME_PAYLOAD_MAX bytes into p->packed, with PACK_LZ4 or PACK_ZSTD. Returns
 * the compressed length, or 0 if that saves less than a sixteenth or memory runs out.
 */
size_t pack_shrink(struct packer *p, enum pack_codec codec, const void *data, size_t length);
/*
 * Decompresses `packed` into out. Returns 0, -EBADMSG if it does not yield exactly `length` bytes,
 * or -ENOMEM.
 */
int pack_expand(struct packer *p, enum pack_codec codec, const void *packed, size_t packed_length,
		void *out, size_t length);
/* Frees the contexts and the buffer, and resets p to all zero. */
void pack_free(struct packer *p);

#endif
