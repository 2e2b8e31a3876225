/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Private declarations of the map of changes, for map.c, map_order.c and map_bytes.c. */
#ifndef VMTWIN_MIRROR_STORE_MAP_INTERNAL_H
#define VMTWIN_MIRROR_STORE_MAP_INTERNAL_H

#include <assert.h>

#include "base/data/hash.h"
#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"

#define STORE_MAP_NONE UINT32_MAX

/* The record of one region. Its index in the array is also its position in the file. */
struct store_change {
	struct vt_hash_link link;
	uint64_t file, region; /* file and level 0: free */
	uint64_t dirty;	       /* pieces where the other host may have something else */
	uint64_t recent;       /* the dirty pieces that were marked since store_map_mark */
	/* The pieces that are marked on the disk: the dirty ones and their surroundings. */
	uint64_t around;
	uint32_t before, behind; /* its children in the tree: see map_order.c */
	uint64_t ticket : 48;	 /* the round that brings it to the disk */
	uint8_t level;
	bool taken : 1;
	bool unsure : 1; /* some dirty pieces may be unchanged */
	/* The guest writes here, so the surroundings stay marked on the disk after a stage. */
	bool hot : 1;
};
static_assert(sizeof(struct store_change) <= 64, "the memory that STORE_MAP_RECORDS states");

struct store_map {
	struct mapblock_head head;
	struct store_change *records;
	uint32_t count, used; /* capacity; records from `used` on were never taken */
	struct vt_hash table; /* of the records that are taken */
	uint32_t root;	      /* index of the search tree's root */
	uint64_t rounds, stored;
	bool running;
	uint32_t at;	   /* the round's next block */
	uint64_t *changed; /* one bit for each block of the file that must be written */
};

/* Initialises the free record r for a region, and adds it to table and tree. Returns r. */
struct store_change *store_map_put(struct store_map *m, struct store_change *r, uint64_t file,
				   uint64_t region, unsigned level);
/* Notes that this block of the map's file must be written. Block 0 is the header. */
void store_map_touch_block(struct store_map *m, uint32_t block);
/* Inserts r into the search tree, which is ordered by file and offset. */
void store_map_order_add(struct store_map *m, struct store_change *r);

#endif
