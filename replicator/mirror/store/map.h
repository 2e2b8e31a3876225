/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The map of changes of one host: in which ranges of which files the other host may have something
 * else. This is the table in memory, and the blocks of its file that have changed; mapfile.h has
 * the file. Files are known by their inode number, so a new name changes nothing, and what is named
 * of a file that was deleted stays: a power cut may bring the file back.
 *
 * On the disk it is coarse: what surrounds a change is named too, so that the next changes there
 * need not wait for it. Nothing is ever said to be equal for want of room or memory.
 */
#ifndef VMTWIN_MIRROR_STORE_MAP_H
#define VMTWIN_MIRROR_STORE_MAP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/log.h"
#include "protocol/core/stage.h"

#define VS_MAP_RECORDS 262140u /* 1 TiB touched, 4 MiB each; 8.5 MiB on disk, 17 MiB in memory */
#define VS_MAP_TO_END UINT64_MAX

struct vs_map;

/*
 * How many neighbouring regions of 4 MiB are named on the disk at once, by the map and by the
 * activity log: the more there are already, the more will come, and each new one makes somebody
 * wait. The price: after a crash, more is compared. So the first few are named alone, and this ends
 * with 64 GiB.
 */
static inline uint32_t vs_named_at_once(uint32_t named, uint32_t few)
{
	uint32_t count = 1;
	while (count < 64 && named >= count * few)
		count *= 2;
	return named < 16384 ? count : 1;
}

/*
 * Nothing is named, since the era with this id. place: vs_place_of() of the store. records: as
 * many can be named, at least. NULL: no memory.
 */
struct vs_map *vs_map_new(uint64_t place, uint64_t since, uint32_t records);
/*
 * What the file said, given all of it. A negative errno and a reason: nothing of it can be relied
 * upon, so everything has to be compared.
 */
int vs_map_load(struct vs_map **map, const uint8_t *bytes, size_t size, uint64_t place,
		struct vt_fail *fail);
void vs_map_free(struct vs_map *map); /* NULL is fine */

/*
 * The other host may have something else in [start, end) of a file; end may be VS_MAP_TO_END. file
 * 0: in every file, as vs_map_all. Who writes there alone may start when vs_map_stored_to() has
 * reached the result.
 */
uint64_t vs_map_add(struct vs_map *map, uint64_t file, uint64_t start, uint64_t end);
uint64_t vs_map_all(struct vs_map *map);
/* The same, but perhaps it was not changed. A resync asks before it copies that. */
uint64_t vs_map_add_unsure(struct vs_map *map, uint64_t file, uint64_t start, uint64_t end);

/* The same, and on the disk nothing around it: nobody is about to write there. */
void vs_map_add_exact(struct vs_map *map, uint64_t file, uint64_t start, uint64_t end);

/* A resync begins to copy: of all that is named, it is not known any more whether it differs. */
void vs_map_doubt(struct vs_map *map);
/* What is named from now on, again or for the first time, outlasts vs_map_forget. */
void vs_map_mark(struct vs_map *map);
/* The rest leaves the map. Its file must name all that stays before this is called: the blocks of
 * the next round reach the disk in any order. */
void vs_map_forget(struct vs_map *map);
/* To be read only. NULL: no memory. */
struct vs_map *vs_map_copy(const struct vs_map *map);

/* The next round: after it, all that is named now is on the disk. */
uint64_t vs_map_next_round(const struct vs_map *map);
/* Before a clean stop: the disk is to name what was changed, and nothing around it. */
void vs_map_trim(struct vs_map *map);
/* Whether it names every difference since this moment: map_base in the metadata. */
bool vs_map_covers(const struct vs_map *map, uint64_t since);
/*
 * It also covers what changes from now on, under another id: durable before the metadata has that
 * instead of `was`. Both hosts change the id when a resync by maps begins (core/core.h). A disk may
 * be replaced by an older copy of itself, even of the same era; then the two have different ids, or
 * the older one's map names what has changed.
 */
uint64_t vs_map_rebase(struct vs_map *map, uint64_t was, uint64_t since);

/* Each range that is named; they may overlap, and come in no order. file 0: every file. */
typedef void (*vs_map_visit)(void *ctx, uint64_t file, uint64_t start, uint64_t end);
void vs_map_each(const struct vs_map *map, vs_map_visit visit, void *ctx);
/*
 * The next range behind pos that is named of this file, or of every file; what lies before pos is
 * left out of it. The one after it may begin where it ends. False: none.
 */
bool vs_map_next(const struct vs_map *map, uint64_t file, uint64_t pos, uint64_t *start,
		 uint64_t *end);

/* What is named at this place was certainly changed. */
bool vs_map_is_sure(const struct vs_map *map, uint64_t file, uint64_t pos);

/*
 * The file. One round writes what has changed: vs_map_gather fills bytes with the next piece and
 * returns its length, 0: no more. When all pieces are durable, vs_map_stored ends the round. Its
 * pieces may reach the disk in any order. After an error the map must not be used any more.
 */
size_t vs_map_gather(struct vs_map *map, uint8_t *bytes, size_t cap, uint64_t *offset);
void vs_map_stored(struct vs_map *map);
uint64_t vs_map_stored_to(const struct vs_map *map);
size_t vs_map_size(const struct vs_map *map); /* of the file */
/* It was made of the activity log: it may name too little if that of the other host is not added
 * (core/activity.h). */
void vs_map_take_log(struct vs_map *map);
bool vs_map_is_from_log(const struct vs_map *map);
/* What the file says of the last resync. */
struct vc_stage_note vs_map_stage(const struct vs_map *map);
void vs_map_set_stage(struct vs_map *map, struct vc_stage_note stage);
/* Its place, and another one: a new file, to which all of it has to be written. */
uint64_t vs_map_at(const struct vs_map *map);
void vs_map_move(struct vs_map *map, uint64_t place);

#endif
