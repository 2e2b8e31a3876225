// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/pack.h"

#include <assert.h>
#include <errno.h>
#include <lz4.h>
#include <stdlib.h>
#include <string.h>
#include <zstd.h>

#include "protocol/wire/frame.h"

#define ZSTD_LEVEL 3

bool pack_is_zeroes(const void *data, size_t length)
{
	const uint8_t *bytes = data;
	return bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0;
}

size_t pack_shrink(struct packer *p, enum pack_codec codec, const void *data, size_t length)
{
	const size_t max_bytes = length - (length + 15) / 16;
	assert(length <= FRAME_PAYLOAD_MAX);
	if (!p->packed)
		p->packed = malloc(FRAME_PAYLOAD_MAX);
	if (!p->packed)
		return 0;
	if (codec == PACK_LZ4)
		return (size_t)LZ4_compress_default(data, (char *)p->packed, (int)length,
						    (int)max_bytes);
	if (!p->zstd_out)
		p->zstd_out = ZSTD_createCCtx();
	if (!p->zstd_out)
		return 0;
	size_t n = ZSTD_compressCCtx(p->zstd_out, p->packed, max_bytes, data, length, ZSTD_LEVEL);
	return ZSTD_isError(n) ? 0 : n;
}

int pack_expand(struct packer *p, enum pack_codec codec, const void *packed, size_t packed_length,
		void *out, size_t length)
{
	assert(packed_length <= FRAME_PAYLOAD_MAX && length <= FRAME_PAYLOAD_MAX);
	switch (codec) {
	case PACK_ZEROES:
		memset(out, 0, length);
		return 0;
	case PACK_LZ4:
		if (LZ4_decompress_safe(packed, out, (int)packed_length, (int)length) !=
		    (int)length)
			return -EBADMSG;
		return 0;
	case PACK_ZSTD:
		if (!p->zstd_in)
			p->zstd_in = ZSTD_createDCtx();
		if (!p->zstd_in)
			return -ENOMEM;
		/* This one-call function allocates nothing, whatever window the data asks for. */
		if (ZSTD_decompressDCtx(p->zstd_in, out, length, packed, packed_length) != length)
			return -EBADMSG;
		return 0;
	default:
		return -EBADMSG;
	}
}

void pack_free(struct packer *p)
{
	ZSTD_freeCCtx(p->zstd_out);
	ZSTD_freeDCtx(p->zstd_in);
	free(p->packed);
	*p = (struct packer){};
}
