// SPDX-License-Identifier: GPL-2.0-or-later
/* A packed payload from the peer: codec, length of the result u16, bytes. And the way there and
 * back. */
#include "tests/fuzz/fuzz.h"

#include <stdlib.h>

#include "protocol/wire/frame.h"
#include "protocol/wire/pack.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct packer packer;
	if (size <= 3 || size > FRAME_PAYLOAD_MAX)
		return 0;
	size_t length = data[1] | (size_t)data[2] << 8;
	uint8_t *out = malloc(length + 1), *back = malloc(size);
	require(out && back);
	int rc = pack_expand(&packer, data[0] % 5, data + 3, size - 3, out + 1, length);
	require(rc == 0 || rc == -EBADMSG);
	enum pack_codec codec = data[0] % 2 ? PACK_ZSTD : PACK_LZ4;
	size_t n = pack_shrink(&packer, codec, data, size);
	require(n < size);
	require(n == 0 || (pack_expand(&packer, codec, packer.packed, n, back, size) == 0 &&
			   memcmp(back, data, size) == 0));
	if (n > 0) { /* random bytes never get past the first checks of a decoder */
		packer.packed[length % n] ^= data[size - 1];
		rc = pack_expand(&packer, codec, packer.packed, data[0] & 2 ? length % n : n, back,
				 size);
		require(rc == 0 || rc == -EBADMSG);
	}
	free(out);
	free(back);
	return 0;
}
