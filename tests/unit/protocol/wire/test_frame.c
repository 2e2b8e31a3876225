// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>

#include "protocol/wire/frame.h"

static uint8_t payload[FRAME_PAYLOAD_MAX];

static struct frame_header sample(uint32_t length)
{
	for (uint32_t i = 0; i < length; i++)
		payload[i] = (uint8_t)(i * 31 + (i >> 8));
	return (struct frame_header){.type = FRAME_WRITE,
				     .flags = 5,
				     .length = length,
				     .seq = 0x1122334455667788,
				     .file = 42,
				     .offset = 1ull << 40};
}

static void round_trip(void **)
{
	static const uint32_t lengths[] = {0, 1, 7, 4096, 4097, FRAME_PAYLOAD_MAX};
	for (size_t i = 0; i < sizeof lengths / sizeof lengths[0]; i++) {
		struct frame_header in = sample(lengths[i]), out;
		uint8_t wire[FRAME_HEADER_SIZE];
		frame_encode(&in, payload, wire);
		assert_int_equal(frame_decode(&out, wire), 0);
		assert_int_equal(out.type, in.type);
		assert_int_equal(out.flags, in.flags);
		assert_int_equal(out.length, in.length);
		assert_true(out.seq == in.seq && out.file == in.file && out.offset == in.offset);
		assert_true(out.checksum == in.checksum);
		assert_int_equal(frame_verify(&out, wire, payload), 0);
	}
}

/* The layout is what the peer of another version sees: bytes are pinned, not only the round
 * trip. */
static void layout(void **)
{
	struct frame_header h = sample(0);
	uint8_t wire[FRAME_HEADER_SIZE];
	frame_encode(&h, NULL, wire);
	assert_int_equal(wire[0], 0x76);
	assert_int_equal(wire[1], 0x74);
	assert_int_equal(wire[2], FRAME_WRITE);
	assert_int_equal(wire[3], 5);
	assert_int_equal(wire[8], 0x88);
	assert_int_equal(wire[15], 0x11);
	assert_int_equal(wire[16], 42);
	assert_int_equal(wire[29], 1);
	for (int i = 40; i < FRAME_HEADER_SIZE; i++)
		assert_int_equal(wire[i], 0);
}

static void corrupt_any_header_bit(void **)
{
	struct frame_header h = sample(100), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	for (unsigned bit = 0; bit < FRAME_HEADER_SIZE * 8; bit++) {
		frame_encode(&h, payload, wire);
		wire[bit / 8] ^= (uint8_t)(1u << (bit % 8));
		/* A longer length makes verify read further: payload has room for any valid one. */
		bool refused =
		    frame_decode(&out, wire) < 0 || frame_verify(&out, wire, payload) < 0;
		assert_true(refused);
	}
}

static void corrupt_payload(void **)
{
	struct frame_header h = sample(4096), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	frame_encode(&h, payload, wire);
	for (unsigned at = 0; at < 4096; at += 13) {
		payload[at] ^= 0x40;
		assert_int_equal(frame_decode(&out, wire), 0);
		assert_int_equal(frame_verify(&out, wire, payload), -EBADMSG);
		payload[at] ^= 0x40;
	}
}

/* Where TLS covers the payload. */
static void checksum_of_the_header(void **)
{
	struct frame_header h = sample(4096), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	frame_encode(&h, NULL, wire);
	assert_int_equal(frame_decode(&out, wire), 0);
	assert_int_equal(frame_verify(&out, wire, NULL), 0);
	assert_int_equal(frame_verify(&out, wire, payload), -EBADMSG); /* it is another one */
	for (unsigned bit = 0; bit < FRAME_HEADER_SIZE * 8; bit++) {
		wire[bit / 8] ^= (uint8_t)(1u << (bit % 8));
		assert_true(frame_decode(&out, wire) < 0 || frame_verify(&out, wire, NULL) < 0);
		wire[bit / 8] ^= (uint8_t)(1u << (bit % 8));
	}
}

static void corrupt_type(void **)
{
	static const uint8_t types[] = {0, FRAME_TYPES, 255};
	struct frame_header h = sample(0), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	for (size_t i = 0; i < sizeof types; i++) {
		h.type = types[i];
		frame_encode(&h, NULL, wire); /* with a right checksum */
		assert_int_equal(frame_decode(&out, wire), -EBADMSG);
	}
}

static void corrupt_length(void **)
{
	struct frame_header h = sample(0), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	frame_encode(&h, NULL, wire);
	memset(wire + 4, 0, 4);
	wire[6] = 0x10;
	assert_int_equal(frame_decode(&out, wire), 0); /* exactly FRAME_PAYLOAD_MAX */
	wire[4] = 1;
	assert_int_equal(frame_decode(&out, wire), -EBADMSG);
	memset(wire + 4, 0xff, 4);
	assert_int_equal(frame_decode(&out, wire), -EBADMSG);
}

static void corrupt_reserved(void **)
{
	struct frame_header h = sample(0), out;
	uint8_t wire[FRAME_HEADER_SIZE];
	for (int i = 40; i < FRAME_HEADER_SIZE; i++) {
		frame_encode(&h, NULL, wire);
		wire[i] = 1;
		assert_int_equal(frame_decode(&out, wire), -EBADMSG);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(round_trip),
	    cmocka_unit_test(layout),
	    cmocka_unit_test(corrupt_any_header_bit),
	    cmocka_unit_test(corrupt_payload),
	    cmocka_unit_test(checksum_of_the_header),
	    cmocka_unit_test(corrupt_type),
	    cmocka_unit_test(corrupt_length),
	    cmocka_unit_test(corrupt_reserved),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
