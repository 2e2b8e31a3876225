/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The data link's frames: a header of FRAME_HEADER_SIZE bytes, then `length` bytes of payload. From
 * the buffer that was written locally to the buffer that the peer writes (S3), they are protected
 * by the authentication of TLS and by a checksum. That covers the header, and in a hello the
 * payload as well. See docs/internals/PROTOCOL.md.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_FRAME_H
#define VMTWIN_PROTOCOL_WIRE_FRAME_H

#include <stddef.h>
#include <stdint.h>

#define FRAME_HEADER_SIZE 56
#ifndef FRAME_VERSION /* tests build a program with another version */
#define FRAME_VERSION 1
#endif
#define FRAME_PAYLOAD_MAX (1u << 20)

enum frame_type {
	/* first on a new connection, both ways: version, unit, pairing, incarnation */
	FRAME_HELLO = 1,
	FRAME_PING, /* keeps the link alive; no sequence number */
	FRAME_CORE, /* a message of the decision core (wire/coremsg.h) */
	FRAME_ACK,  /* payload: any number of (u64 seq, i32 result) */
	/* in stream order, each with a sequence number, each acknowledged once */
	FRAME_WRITE,	/* file, offset, payload: bytes written by the guest */
	FRAME_COPY,	/* like FRAME_WRITE, but the bytes come from a resync or a repair */
	FRAME_ZERO,	/* file, offset, u64 length in payload: hole, or zero range (flags) */
	FRAME_FLUSH,	/* barrier: all before it durable, nothing after it durable before (S2) */
	FRAME_META,	/* create, rename, truncate, ... (payload: wire/metaop.h) */
	FRAME_TREE,	/* resync: one entry of the source's tree */
	FRAME_TREE_END, /* resync: unlisted files are gone; sizes and attributes are final */
	/*
	 * resync: hashes of grains. The target sends a FRAME_NEED list before its acknowledgement
	 */
	FRAME_HASH,
	FRAME_NEED, /* target -> source: grains that differ; no sequence number */
	/*
	 * Verification (wire/compare.h): a question in the order of the stream, and its answer.
	 * They have no sequence numbers.
	 */
	FRAME_CHECK,
	FRAME_FOUND,
	/*
	 * In a resync by maps, the target sends the dirty ranges of its map (wire/dirty_range.h)
	 * before it acknowledges FRAME_TREE_END, if the source asks for them. There is no sequence
	 * number.
	 */
	FRAME_DIRTY,
	/*
	 * Either host asks for the block at file and offset, which it cannot read. The answer
	 * repeats these and seq, which is not a sequence number of the stream.
	 */
	FRAME_FETCH,
	FRAME_BLOCK,
	FRAME_TYPES
};

/*
 * The flags and the offset of FRAME_HELLO have a bit for each ability of its sender. The peer needs
 * all of these, and refuses a hello that lacks one.
 */
#define FRAME_HELLO_FLAGS 0xfd
#define FRAME_HELLO_OFFSET 1
#define FRAME_SPARE 2 /* a further flag: this connection is to take over from the one in use */
/* flags of FRAME_BLOCK, which then has no payload: */
#define FRAME_UNREADABLE 1 /* the block is unreadable on this host too */
#define FRAME_NOT_NOW 2	   /* the copies may differ, or memory is short */
/* offset of FRAME_TREE: */
#define FRAME_RENAMES 1 /* before all entries: a list of wire/renames.h, or of wire/removals.h */
/* The flags of FRAME_ZERO are FALLOC_FL_*. This one may be added to FALLOC_FL_KEEP_SIZE: */
#define FRAME_IF_ROOM 0x80 /* the range gets its space only if enough remains for others */
/* flags of FRAME_DIRTY: */
#define FRAME_DIRTY_ALL 1 /* this is the last FRAME_DIRTY frame */
/*
 * The offset of FRAME_TREE_END and of FRAME_DIRTY is the id of the sender's activity log or 0, with
 * these flags in its lowest bits:
 */
#define FRAME_ASKS_NAMED 1 /* the sender wants FRAME_DIRTY, or sends it */
#define FRAME_FROM_LOG 2   /* its map of changes was made from the log */
/*
 * The offset of FRAME_FLUSH may be the id of a checkpoint, which is then complete, so that the log
 * restarts. Or it may be this value:
 */
#define FRAME_MARKS_LOG 1 /* a checkpoint begins with this flush */
/*
 * The file of FRAME_FLUSH, if not 0, is the id of a stage of the resync, which the target records
 * after the flush. The file of FRAME_DIRTY is the id of the target's last stage, with this flag in
 * its lowest bit:
 */
#define FRAME_CRASHED 1 /* the target has lost what it received since that stage */
/*
 * flags of FRAME_WRITE and FRAME_ZERO: the change may have been acknowledged to the guest already.
 * The peer applies it even if the stream ends, or else applies nothing that follows it. Only in
 * mode async:
 */
#define FRAME_ACKED_EARLY 0x40
/* flags of FRAME_PING: */
#define FRAME_LAST 1 /* the last frame on this connection; the next ones come on the spare one */

struct frame_header {
	uint8_t type;
	uint8_t flags;
	uint32_t length;   /* of the payload, <= FRAME_PAYLOAD_MAX */
	uint64_t seq;	   /* 0 for frames outside the stream */
	uint64_t file;	   /* session's id of the file, 0 for none */
	uint64_t offset;   /* bytes */
	uint64_t checksum; /* XXH3-64 of the header with this field 0, perhaps the payload */
	/* Only the link uses these two: */
	uint8_t codec;	 /* enum pack_codec */
	uint32_t packed; /* unless that is PACK_NONE: so many bytes follow, fewer than `length` */
};

/*
 * Encodes h into out[FRAME_HEADER_SIZE], and sets h->checksum. The checksum covers the header and
 * payload[h->length], or the header alone if payload is NULL.
 */
void frame_encode(struct frame_header *h, const void *payload, uint8_t *out);
/*
 * Decodes the header in[FRAME_HEADER_SIZE] into h. Returns 0, or -EBADMSG if the magic number,
 * type, codec or lengths are invalid, or reserved bytes are not zero. frame_verify() checks the
 * checksum.
 */
int frame_decode(struct frame_header *h, const uint8_t *in);
/*
 * Checks h->checksum against the encoded header `in` and the payload, or the header alone if
 * payload is NULL. Returns 0, or -EBADMSG if it does not match.
 */
int frame_verify(const struct frame_header *h, const uint8_t *in, const void *payload);

#endif
