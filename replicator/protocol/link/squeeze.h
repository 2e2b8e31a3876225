/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When payloads are compressed: while frames wait for the network, not for the peer or for a
 * processor. The slower the network, the stronger the codec. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_SQUEEZE_H
#define VMTWIN_PROTOCOL_LINK_SQUEEZE_H

#include "protocol/wire/pack.h"

/* What TCP says of a connection. The sums count from its beginning. */
struct squeeze_sample {
	uint64_t acked_bytes;
	uint64_t busy_us;      /* with data that is not acknowledged */
	uint64_t peer_full_us; /* of that, the peer had no room for more */
	bool waits;	       /* some bytes have not left yet */
};

struct squeeze {
	struct squeeze_sample last;
	uint64_t waited_ns;
	enum pack_codec codec;	/* that suits the network's speed */
	enum pack_codec suited; /* to its last measurement alone */
	unsigned misses;	/* payloads in a row that did not shrink */
	unsigned skip;		/* so many are not tried now */
};

/* A resync fills a new connection's queue before anything can be measured. */
#define SQUEEZE_NEW ((struct squeeze){.codec = PACK_LZ4, .suited = PACK_ZSTD})

/* Returns the network's bytes a second if this sample completes a measurement of them, else 0. */
uint64_t squeeze_note(struct squeeze *s, const struct squeeze_sample *sample, uint64_t now_ns);
/* For the next payload. Unless that is PACK_NONE, squeeze_tried follows. */
enum pack_codec squeeze_choose(struct squeeze *s, uint64_t now_ns);
void squeeze_tried(struct squeeze *s, bool shrank);

#endif
