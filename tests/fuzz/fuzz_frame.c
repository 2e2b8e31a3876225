// SPDX-License-Identifier: GPL-2.0-or-later
/* A frame from the peer: header, then payload as far as there is any. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/frame.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct frame_header h, again;
	uint8_t wire[FRAME_HEADER_SIZE];
	if (size < FRAME_HEADER_SIZE)
		return 0;
	int rc = frame_decode(&h, data);
	require(rc == 0 || rc == -EBADMSG);
	if (rc < 0)
		return 0;
	require(h.type > 0 && h.type < FRAME_TYPES && h.length <= FRAME_PAYLOAD_MAX);
	require(h.packed == 0 || h.packed < h.length);
	const uint8_t *payload = data + FRAME_HEADER_SIZE;
	if (h.length > size - FRAME_HEADER_SIZE)
		h.length = (uint32_t)(size - FRAME_HEADER_SIZE); /* what a cut connection leaves */
	h.packed = h.codec = 0;
	rc = frame_verify(&h, data, payload);
	require(rc == 0 || rc == -EBADMSG);
	frame_encode(&h, payload, wire);
	require(frame_decode(&again, wire) == 0 && frame_verify(&again, wire, payload) == 0);
	require(again.seq == h.seq && again.file == h.file && again.offset == h.offset);
	require(memcmp(wire + 8, data + 8, 24) == 0 && memcmp(wire, data, 4) == 0);
	return 0;
}
