/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The on-disk format of the map of changes: blocks of one disk sector, each with its own
 * checksum, so that each is written as a whole or not at all. Block 0 is the head, the others hold
 * records. Layout: docs/internals/DISK-FORMAT.md.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_MAPBLOCK_H
#define VMTWIN_PROTOCOL_WIRE_MAPBLOCK_H

#include <stdint.h>

#include "protocol/core/stage.h"
#include "protocol/wire/sector.h"

#define MAPBLOCK_SIZE SECTOR_SIZE
#define MAPBLOCK_FORMAT 2u
#define MAPBLOCK_RECORDS 15u
#define MAPBLOCK_BLOCKS_MAX 65536u /* of records */

#define MAPBLOCK_GRAIN 65536u  /* bytes that a bit stands for at level 0 */
#define MAPBLOCK_LEVEL_BITS 6u /* at the next level it stands for 64 times as much */
#define MAPBLOCK_LEVELS 8u     /* a record of the last one covers any file */

struct mapblock_head {
	uint64_t map;	/* random: which blocks belong to this file */
	uint64_t place; /* identifies the store whose files the records name */
	/*
	 * The last two moments since which the map lists every difference. map_base in the metadata
	 * is one of them.
	 */
	uint64_t since[2];
	uint32_t blocks; /* number of record blocks after the head */
	bool from_log;	 /* the map was built from the activity log (wire/activity_block.h) */
	/*
	 * stage.crashed is stored as true while a resync runs, so a reader after a crash finds it
	 * set.
	 */
	struct core_stage_note stage;
};

/* A bitmap of 64 pieces of a file. A record with no bit set is unused, and all zero. */
struct mapblock_record {
	uint64_t file;	 /* inode number; 0: every file, only with the last level */
	uint64_t region; /* number of these 64 pieces in the file */
	uint8_t level;
	uint64_t dirty; /* pieces in which the other host's data may differ */
	/*
	 * Pieces that also count as dirty on disk, so that a write there need not wait for the map.
	 */
	uint64_t around;
};

struct mapblock_block {
	uint64_t map;
	uint32_t number;
	struct mapblock_record record[MAPBLOCK_RECORDS];
};

/* Returns how many regions a file can have at a level. */
static inline uint64_t mapblock_regions(unsigned level)
{
	return 1ull << (MAPBLOCK_LEVEL_BITS * (MAPBLOCK_LEVELS - 1 - level));
}

/* Encodes the head block, with its checksum, into out[MAPBLOCK_SIZE]. */
void mapblock_put_head(const struct mapblock_head *head, uint8_t *out);
/* Encodes a block of records, with its checksum, into out[MAPBLOCK_SIZE]. */
void mapblock_put_block(const struct mapblock_block *block, uint8_t *out);
/*
 * Decodes the head block from in[MAPBLOCK_SIZE]. Returns 0, -EBADMSG if it is damaged (checksum,
 * bounds), or -EPROTONOSUPPORT if it has another version's format.
 */
int mapblock_get_head(struct mapblock_head *head, const uint8_t *in);
/* Decodes a block of records from in[MAPBLOCK_SIZE]. Returns 0, or -EBADMSG if it is damaged. */
int mapblock_get_block(struct mapblock_block *block, const uint8_t *in);

#endif
