// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/compression.h"

#include "base/os/clock.h"

#define BUSY_MIN_US 40000 /* TCP counts in ticks of up to 10 ms */
/* Compression ends the waiting that has switched it on, so it stays on for a while. */
#define HOLD_NS (1000 * VT_NS_PER_MS)
/* In MB/s. Each codec must take in what the network carries of its output, on one processor. */
#define ZSTD_BELOW 40
#define LZ4_BELOW 200
#define MISSES_FREE 4 /* misses before any skipping, since some files are compressed already */
#define SKIP_MAX 32

static bool has_waited(const struct compression *s, uint64_t now_ns)
{
	return s->waited_ns && now_ns - s->waited_ns <= HOLD_NS;
}

uint64_t compression_on_sample(struct compression *s, const struct compression_sample *sample,
			       uint64_t now_ns)
{
	if (!has_waited(s, now_ns)) /* an idle link seems slow, because of delayed ACKs */
		s->last = *sample;
	if (sample->waits)
		s->waited_ns = now_ns;
	uint64_t busy_us = sample->busy_us - s->last.busy_us;
	if (busy_us < BUSY_MIN_US)
		return 0;
	uint64_t acked = sample->acked_bytes - s->last.acked_bytes, rate = acked / busy_us;
	bool peer_is_slow = (sample->peer_full_us - s->last.peer_full_us) * 2 > busy_us;
	enum pack_codec suits = PACK_ZSTD;
	if (peer_is_slow || rate >= LZ4_BELOW)
		suits = PACK_NONE;
	else if (rate >= ZSTD_BELOW)
		suits = PACK_LZ4;
	/* A single slow measurement does not select a stronger codec. */
	s->codec = suits < s->suited ? suits : s->suited;
	s->suited = suits;
	s->last = *sample;
	return acked * 1000000 / busy_us;
}

enum pack_codec compression_choose_codec(struct compression *s, uint64_t now_ns)
{
	if (!has_waited(s, now_ns) || s->codec == PACK_NONE)
		return PACK_NONE;
	if (s->skip == 0)
		return s->codec;
	s->skip--;
	return PACK_NONE;
}

void compression_record_result(struct compression *s, bool shrank)
{
	s->misses = shrank ? 0 : s->misses + (s->misses < MISSES_FREE + SKIP_MAX);
	s->skip = s->misses > MISSES_FREE ? s->misses - MISSES_FREE : 0;
}
