/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file of the activity log as bytes: sectors with a checksum each. Block 0 is the head, the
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

/* An id is positive, and leaves its lowest two bits to others: see VF_FROM_LOG in wire/frame.h. */
#define ACTIVITY_ID_BITS 0x7ffffffffffffffcull
static inline bool activity_id_ok(uint64_t id)
{
	return id != 0 && (id & ~ACTIVITY_ID_BITS) == 0;
}
/* Of random bits, or of what both hosts know. */
static inline uint64_t activity_id_of(uint64_t bits)
{
	return bits & ACTIVITY_ID_BITS ? bits & ACTIVITY_ID_BITS : 4;
}

struct activity_head {
	uint64_t id;	 /* of the last checkpoint; 0: none */
	uint64_t place;	 /* of the store whose files are meant */
	uint64_t base;	 /* map_base in the metadata for which it counts */
	uint32_t blocks; /* of records, behind the head */
};

/* All zero: the place is free. */
struct activity_record {
	uint64_t file;	 /* inode number; 0: every file, only with ACTIVITY_WHOLE */
	uint32_t number; /* of the region in the file, or ACTIVITY_WHOLE */
};

struct activity_block {
	uint64_t id;
	uint32_t number;
	struct activity_record record[ACTIVITY_RECORDS];
};

/* Encode into out[SC_SIZE]. */
void activity_put_head(const struct activity_head *head, uint8_t *out);
void activity_put_block(const struct activity_block *block, uint8_t *out);
/* 0; -EBADMSG: damaged (checksum, bounds); -EPROTONOSUPPORT: a format of another version. */
int activity_get_head(struct activity_head *head, const uint8_t *in);
int activity_get_block(struct activity_block *block, const uint8_t *in);

#endif
