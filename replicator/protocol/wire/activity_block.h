/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The on-disk format of the activity log: sectors with a checksum each. Block 0 is the head, the
 * others hold records. Layout: docs/internals/DISK-FORMAT.md.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_ACTIVITY_BLOCK_H
#define VMTWIN_PROTOCOL_WIRE_ACTIVITY_BLOCK_H

#include "protocol/wire/sector.h"

#define ACTIVITY_FORMAT 1u
#define ACTIVITY_RECORDS 40u
#define ACTIVITY_BLOCKS_MAX 4096u /* of records */

#define ACTIVITY_REGION (4ull << 20) /* bytes that a record stands for */
#define ACTIVITY_WHOLE UINT32_MAX    /* as the region's number: the whole file */

/*
 * The bits that an id may use. An id is positive, and its lowest two bits are left free for flags:
 * see FRAME_FROM_LOG in wire/frame.h.
 */
#define ACTIVITY_ID_BITS 0x7ffffffffffffffcull
/* Returns true if id is a valid id of a checkpoint. */
static inline bool activity_id_ok(uint64_t id)
{
	return id != 0 && (id & ~ACTIVITY_ID_BITS) == 0;
}
/* Returns a valid id derived from bits, which are random or a value that both hosts know. */
static inline uint64_t activity_id_of(uint64_t bits)
{
	return bits & ACTIVITY_ID_BITS ? bits & ACTIVITY_ID_BITS : 4;
}

struct activity_head {
	uint64_t id;	 /* of the last checkpoint; 0: none */
	uint64_t place;	 /* identifies the store whose files the records name */
	uint64_t base;	 /* the metadata's map_base for which this log is valid */
	uint32_t blocks; /* number of record blocks after the head */
};

/* One changed region. A record that is all zero is unused. */
struct activity_record {
	uint64_t file;	 /* inode number; 0: every file, only with ACTIVITY_WHOLE */
	uint32_t number; /* of the region in the file, or ACTIVITY_WHOLE */
};

struct activity_block {
	uint64_t id;
	uint32_t number;
	struct activity_record record[ACTIVITY_RECORDS];
};

/* Encodes the head block, with its checksum, into out[SECTOR_SIZE]. */
void activity_put_head(const struct activity_head *head, uint8_t *out);
/* Encodes a block of records, with its checksum, into out[SECTOR_SIZE]. */
void activity_put_block(const struct activity_block *block, uint8_t *out);
/*
 * Decodes the head block from in[SECTOR_SIZE]. Returns 0, -EBADMSG if it is damaged (checksum,
 * bounds), or -EPROTONOSUPPORT if it has another version's format.
 */
int activity_get_head(struct activity_head *head, const uint8_t *in);
/* Decodes a block of records from in[SECTOR_SIZE]. Returns 0, or -EBADMSG if it is damaged. */
int activity_get_block(struct activity_block *block, const uint8_t *in);

#endif
