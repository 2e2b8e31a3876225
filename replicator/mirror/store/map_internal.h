/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by map.c (what is named), map_order.c (where) and map_bytes.c (its file) only. */
#ifndef VMTWIN_MIRROR_STORE_MAP_INTERNAL_H
#define VMTWIN_MIRROR_STORE_MAP_INTERNAL_H

#include <assert.h>

#include "base/data/hash.h"
#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"

#define VS_MAP_NONE UINT32_MAX

/* Its place in the array is its place in the file. */
struct vs_change {
	struct vt_hash_link link;
	uint64_t file, region; /* file and level 0: free */
	uint64_t dirty;	       /* pieces where the other host may have something else */
	uint64_t recent;       /* those of them that were named since vs_map_mark */
	uint64_t around; /* pieces that the disk names: all of the above, and what surrounds it */
	uint32_t before, behind; /* what hangs from it: see map_order.c */
	uint64_t ticket : 48;	 /* the round that brings it to the disk */
	uint8_t level;
	bool taken : 1;
	bool unsure : 1; /* perhaps some of it was not changed */
	bool hot : 1; /* the guest writes there: what surrounds it stays on the disk at a stage */
};
static_assert(sizeof(struct vs_change) <= 64, "the memory that VS_MAP_RECORDS states");

struct vs_map {
	struct mb_head head;
	struct vs_change *records;
	uint32_t count, used; /* used: those behind were never taken */
	struct vt_hash table; /* of the records that are taken */
	uint32_t root;	      /* of the order */
	uint64_t rounds, stored;
	bool running;
	uint32_t at;	   /* the round's next block */
	uint64_t *changed; /* a bit a block */
};

/* Makes r, which is free, what is known of a region. */
struct vs_change *vs_map_put(struct vs_map *m, struct vs_change *r, uint64_t file, uint64_t region,
			     unsigned level);
void vs_map_touch_block(struct vs_map *m, uint32_t block);
void vs_map_order_add(struct vs_map *m, struct vs_change *r);

#endif
