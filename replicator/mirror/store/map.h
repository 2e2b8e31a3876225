/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The map of changes (dirty bitmap) of one host: the ranges of files in which the peer may differ.
 * This module keeps the table in memory and tracks which blocks of its file have changed; mapfile.h
 * handles the file. Files are identified by inode number, so a rename changes nothing. The ranges
 * of a deleted file stay marked, because a power cut may bring the file back.
 *
 * The map on disk is coarser: it also marks the surroundings of a change, so that the next writes
 * there need not wait for it. A lack of room or memory never makes a range count as equal.
 */
#ifndef VMTWIN_MIRROR_STORE_MAP_H
#define VMTWIN_MIRROR_STORE_MAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/log.h"
#include "protocol/core/stage.h"

/* For 1 TiB touched, 4 MiB each. They take 8.5 MiB on disk and 17 MiB in memory. */
#define STORE_MAP_RECORDS 262140u
#define STORE_MAP_TO_END UINT64_MAX

struct store_map;

/*
 * Returns how many neighbouring regions of 4 MiB (1 to 64) the map or the activity log marks on
 * disk at once, if it has `named` regions already. The more there are, the more will come, and each
 * new one makes a writer wait. The price is that more is compared after a crash. So the first `few`
 * are marked singly, and so are all beyond 64 GiB.
 */
static inline uint32_t store_named_at_once(uint32_t named, uint32_t few)
{
	uint32_t count = 1;
	while (count < 64 && named >= count * few)
		count *= 2;
	return named < 16384 ? count : 1;
}

/*
 * Creates an empty map that covers the changes since the era with the id `since`, and has room for
 * at least `records` records. place is store_place_of() of the store. Returns the map, to be freed
 * with store_map_free, or NULL if out of memory.
 */
struct store_map *store_map_new(uint64_t place, uint64_t since, uint32_t records);
/*
 * Creates *map, which the caller frees, from the whole content of its file. Returns 0, or a
 * negative errno with the reason in fail. After an error everything has to be compared.
 */
int store_map_load(struct store_map **map, const uint8_t *bytes, size_t size, uint64_t place,
		   struct vt_fail *fail);
/* Frees the map. Accepts NULL. */
void store_map_free(struct store_map *map);

/*
 * Marks the bytes [start, end) of a file as changed. end may be STORE_MAP_TO_END; file 0 means all
 * files, as in store_map_all. Returns a round number: a host that is alone may write there once
 * store_map_stored_to() has reached it.
 */
uint64_t store_map_add(struct store_map *map, uint64_t file, uint64_t start, uint64_t end);
/* Marks all files as possibly changed. Returns the round number to wait for, like store_map_add. */
uint64_t store_map_all(struct store_map *map);
/*
 * Marks a range as possibly changed, so that a resync compares it before copying. Returns the round
 * number to wait for, like store_map_add.
 */
uint64_t store_map_add_unsure(struct store_map *map, uint64_t file, uint64_t start, uint64_t end);

/*
 * Marks a range as possibly changed, without marking its surroundings on disk. It is for places
 * where nobody is about to write.
 */
void store_map_add_exact(struct store_map *map, uint64_t file, uint64_t start, uint64_t end);

/* Turns all marked ranges into only possibly changed ones. Call it when a resync begins to copy. */
void store_map_doubt(struct store_map *map);
/*
 * Begins a stage: ranges marked from now on, again or for the first time, survive store_map_forget.
 */
void store_map_mark(struct store_map *map);
/*
 * Unmarks all ranges that were not marked since store_map_mark. The map's file must already have
 * all ranges that stay, because the blocks of the next round reach the disk in any order.
 */
void store_map_forget(struct store_map *map);
/* Returns a read-only copy, to be freed with store_map_free, or NULL if out of memory. */
struct store_map *store_map_copy(const struct store_map *map);

/* Returns the number of the next round of writing, after which all current marks are on disk. */
uint64_t store_map_next_round(const struct store_map *map);
/* Makes the next round store only the changed ranges, not their surroundings. For a clean stop. */
void store_map_trim(struct store_map *map);
/* Returns true if the map has every difference since the id `since` (the metadata's map_base). */
bool store_map_covers(const struct store_map *map, uint64_t since);
/*
 * Makes the map valid under the new id `since` as well as under `was`. Returns the round that must
 * be durable before the metadata has `since` instead of `was`.
 *
 * Both hosts change the id when a resync by maps begins (core/core.h). A disk may be replaced by an
 * older copy of itself, even of the same era; then the two have different ids, or the older one's
 * map has what has changed.
 */
uint64_t store_map_rebase(struct store_map *map, uint64_t was, uint64_t since);

/* Receives one marked byte range [start, end) of a file. file 0 means all files. */
typedef void (*store_map_visit)(void *ctx, uint64_t file, uint64_t start, uint64_t end);
/* Calls visit for each marked range. The ranges may overlap, and come in no order. */
void store_map_each(const struct store_map *map, store_map_visit visit, void *ctx);
/*
 * Finds the first range at or after the byte pos that is marked for this file or for all files, and
 * stores it in [*start, *end), without any part before pos. The next range may begin where this one
 * ends. Returns false if there is none.
 */
bool store_map_next(const struct store_map *map, uint64_t file, uint64_t pos, uint64_t *start,
		    uint64_t *end);

/*
 * Returns true if the byte pos of the file is known to have been changed. Returns false if it is
 * unmarked, only possibly changed, or marked only as part of a long range.
 */
bool store_map_is_sure(const struct store_map *map, uint64_t file, uint64_t pos);

/*
 * Fills bytes (cap is at least MAPBLOCK_SIZE) with the next changed piece of the map's file, and
 * sets *offset to its position. The first call begins a round. Returns the piece's length, or 0 if
 * the round has no more. The pieces may reach the disk in any order. After a write error the map
 * must not be used any more.
 */
size_t store_map_gather(struct store_map *map, uint8_t *bytes, size_t cap, uint64_t *offset);
/* Ends the round. Call it when all pieces from store_map_gather are durable. */
void store_map_stored(struct store_map *map);
/* Returns the number of the last round that is durable. */
uint64_t store_map_stored_to(const struct store_map *map);
/* Returns the size of the map's file in bytes. */
size_t store_map_size(const struct store_map *map);
/*
 * Notes that the map was built from the activity log. It may then mark too little, unless the
 * peer's log is added (core/activity.h).
 */
void store_map_take_log(struct store_map *map);
/* Returns true if the note of store_map_take_log is set. store_map_forget clears it. */
bool store_map_is_from_log(const struct store_map *map);
/* Returns the note on the last resync's stage, from the map's header. */
struct core_stage_note store_map_stage(const struct store_map *map);
/* Puts the note on a resync's stage into the header. The next round writes it. */
void store_map_set_stage(struct store_map *map, struct core_stage_note stage);
/* Returns the map's place: the identity of the store or file that it belongs to (placed.h). */
uint64_t store_map_at(const struct store_map *map);
/* Sets the map's place to that of a new file. The next round writes the whole map. */
void store_map_move(struct store_map *map, uint64_t place);

#endif
