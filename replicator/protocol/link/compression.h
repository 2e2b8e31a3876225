/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides when payloads are compressed: while frames wait for the network, not for the peer or for
 * a processor. The slower the network, the stronger the codec. After several payloads in a row have
 * not shrunk, a growing number is skipped. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_COMPRESSION_H
#define VMTWIN_PROTOCOL_LINK_COMPRESSION_H

#include "protocol/wire/pack.h"

/* TCP's statistics of a connection. The sums count from its beginning. */
struct compression_sample {
	uint64_t acked_bytes;
	uint64_t busy_us;      /* time with unacknowledged data */
	uint64_t peer_full_us; /* the part of it in which the peer's window was full */
	bool waits;	       /* some bytes have not left yet */
};

struct compression {
	struct compression_sample last;
	uint64_t waited_ns;
	enum pack_codec codec;	/* the codec that suits the network's speed */
	enum pack_codec suited; /* the codec that suits the last measurement alone */
	unsigned misses;	/* payloads in a row that did not shrink */
	unsigned skip;		/* payloads to send without trying to compress them */
};

/* A resync fills a new connection's queue before anything can be measured. */
#define COMPRESSION_INIT ((struct compression){.codec = PACK_LZ4, .suited = PACK_ZSTD})

/*
 * Takes a sample, and adapts the codec. Returns the network's speed in bytes per second if the
 * sample completes a measurement, otherwise 0.
 */
uint64_t compression_on_sample(struct compression *s, const struct compression_sample *sample,
			       uint64_t now_ns);
/*
 * Returns the codec for the next payload. Unless it is PACK_NONE, call compression_record_result()
 * afterwards.
 */
enum pack_codec compression_choose_codec(struct compression *s, uint64_t now_ns);
/* Records whether compression has made the payload smaller. */
void compression_record_result(struct compression *s, bool shrank);

#endif
