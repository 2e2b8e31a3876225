// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <errno.h>

#include "base/os/clock.h"
#include "protocol/link/compression.h"
#include "protocol/wire/frame.h"

#define NOW (5000 * VT_NS_PER_MS)

static enum pack_codec after(unsigned mbit, unsigned peer_full_percent, bool waits)
{
	struct compression s = {};
	for (uint64_t n = 1; n <= 3; n++) {
		const struct compression_sample seconds = {n * mbit * 125000, n * 1000000,
							   n * peer_full_percent * 10000, waits};
		assert_int_equal(compression_choose_codec(&s, NOW),
				 PACK_NONE); /* before two measurements */
		compression_on_sample(&s, &seconds, NOW);
	}
	assert_int_equal(compression_choose_codec(&s, NOW + 1001 * VT_NS_PER_MS), PACK_NONE);
	return compression_choose_codec(&s, NOW);
}

static void only_while_the_network_is_the_limit(void **)
{
	assert_int_equal(after(100, 0, true), PACK_ZSTD);
	assert_int_equal(after(1000, 0, true), PACK_LZ4);
	assert_int_equal(after(10000, 0, true), PACK_NONE);
	assert_int_equal(after(100, 0, false), PACK_NONE);
	assert_int_equal(after(100, 90, true), PACK_NONE);
}

static void gives_up_on_what_does_not_shrink(void **)
{
	struct compression s = {.waited_ns = NOW, .codec = PACK_LZ4};
	unsigned tries = 0;
	for (int i = 0; i < 1000; i++)
		if (compression_choose_codec(&s, NOW) != PACK_NONE) {
			compression_record_result(&s, false);
			tries++;
		}
	assert_in_range(tries, 30, 60);
	compression_record_result(&s, true);
	assert_int_equal(compression_choose_codec(&s, NOW), PACK_LZ4);
}

static void only_the_exact_length_comes_back(void **)
{
	static uint8_t plain[FRAME_PAYLOAD_MAX], back[FRAME_PAYLOAD_MAX];
	const size_t length = sizeof plain - 1;
	struct packer p = {};
	for (size_t i = 0; i < sizeof plain; i++)
		plain[i] = (uint8_t)(i % 251);
	for (enum pack_codec codec = PACK_LZ4; codec <= PACK_ZSTD; codec++) {
		assert_int_equal(pack_shrink(&p, codec, plain, 251), 0);
		size_t n = pack_shrink(&p, codec, plain, length);
		assert_in_range(n, 1, length / 50);
		assert_int_equal(pack_expand(&p, codec, p.packed, n, back, length - 1), -EBADMSG);
		assert_int_equal(pack_expand(&p, codec, p.packed, n, back, length + 1), -EBADMSG);
		assert_int_equal(pack_expand(&p, codec, p.packed, n - 1, back, length), -EBADMSG);
		assert_int_equal(pack_expand(&p, codec, p.packed, n, back, length), 0);
		assert_memory_equal(back, plain, length);
	}
	pack_free(&p);
}

static void lengths_are_bounded_by_the_header(void **)
{
	static const struct {
		uint8_t codec;
		uint32_t packed;
		int rc;
	} rows[] = {{PACK_LZ4, 4095, 0},	{PACK_ZEROES, 0, 0},
		    {PACK_LZ4, 4096, -EBADMSG}, {PACK_ZSTD, 0, -EBADMSG},
		    {PACK_ZEROES, 1, -EBADMSG}, {PACK_NONE, 1, -EBADMSG},
		    {PACK_CODECS, 1, -EBADMSG}};
	uint8_t wire[FRAME_HEADER_SIZE];
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		struct frame_header h = {.type = FRAME_WRITE,
					 .length = 4096,
					 .codec = rows[i].codec,
					 .packed = rows[i].packed};
		frame_encode(&h, NULL, wire);
		assert_int_equal(frame_decode(&h, wire), rows[i].rc);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_while_the_network_is_the_limit),
	    cmocka_unit_test(gives_up_on_what_does_not_shrink),
	    cmocka_unit_test(only_the_exact_length_comes_back),
	    cmocka_unit_test(lengths_are_bounded_by_the_header),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
