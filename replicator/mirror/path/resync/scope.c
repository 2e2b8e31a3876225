// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Decides which content a resync by maps compares: what is dirty in the map of either host. The
 * target sends its part once it has the source's tree. The source adds that to its own map, so that
 * it is not lost if the resync is interrupted. In doubt everything is compared.
 */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "mirror/path/resync/internal.h"
#include "mirror/store/map.h"
#include "protocol/wire/mapblock.h"
#include "protocol/wire/dirty_range.h"

static_assert(MAPBLOCK_GRAIN % PATH_GRAIN == 0, "a dirty range begins and ends with a grain");
static_assert(STORE_MAP_TO_END == DIRTY_RANGE_TO_END, "the same on the wire");

/* ---- the target ---- */

#define RANGES_MAX STORE_MAP_RECORDS
/* With this gap each record yields one range, except for very large records. */
#define GAP (64ull * MAPBLOCK_GRAIN)

struct list {
	struct store *store;
	struct dirty_range *range;
	uint32_t len;
	uint64_t gap; /* ranges that lie so near to each other are merged */
	bool all, full;
};

static bool join(struct list *l, uint64_t id, uint64_t start, uint64_t end)
{
	struct dirty_range *last = l->len > 0 ? &l->range[l->len - 1] : NULL;
	if (!last || last->file != id || start < last->start ||
	    (start > last->end && start - last->end > l->gap))
		return false;
	last->end = end > last->end ? end : last->end;
	return true;
}

static void add(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	struct list *l = ctx;
	l->all |= ino == 0;
	const struct store_inode *inode = l->all || l->full ? NULL : store_by_ino(l->store, ino);
	if (!inode || !inode->id || join(l, inode->id, start, end))
		return; /* the file is gone, or the range was merged */
	l->full = l->len == RANGES_MAX;
	if (!l->full)
		l->range[l->len++] =
		    (struct dirty_range){.file = inode->id, .start = start, .end = end};
}

static void collect(struct data_path *path, struct list *l)
{
	l->range = NULL;
	if (changes_map(path))
		l->range = malloc(RANGES_MAX * sizeof *l->range);
	l->all = !l->range;
	if (l->all)
		return;
	store_map_each(changes_map(path), add, l);
	if (!l->full)
		return;
	l->full = false;
	l->len = 0;
	l->gap = GAP;
	store_map_each(changes_map(path), add, l);
	l->all |= l->full;
}

void scope_send(struct data_path *path, uint64_t their_note)
{
	const struct dirty_range everything = {.end = DIRTY_RANGE_TO_END};
	const uint64_t note = activity_log_note(path), stage = stage_note(path);
	struct list l = {.store = path->store};
	uint8_t payload[METAOP_OP_MAX];
	struct vt_wbuf w;
	activity_log_exchange(path, their_note);
	collect(path, &l);
	const struct dirty_range *range = l.all ? &everything : l.range;
	uint32_t at = 0, len = l.all ? 1 : l.len;
	do {
		vt_wbuf_init(&w, payload, sizeof payload);
		for (; at < len && w.len + DIRTY_RANGE_SIZE <= w.cap; at++)
			dirty_range_put(&w, &range[at]);
		struct frame_header h = {.type = FRAME_DIRTY,
					 .flags = at == len ? FRAME_DIRTY_ALL : 0,
					 .length = (uint32_t)w.len,
					 .file = stage,
					 .offset = note};
		if (path->connected)
			link_send(path->link, &h, payload);
	} while (at < len);
	free(l.range);
}

/* ---- the source ---- */

/* Adds a dirty range of the target to the map. Returns false if its file id was never assigned. */
static bool take(struct data_path *path, const struct dirty_range *range)
{
	if (range->file == 0) {
		store_map_all(changes_map(path));
		return true;
	}
	const struct store_inode *inode = store_by_id(path->store, range->file);
	if (inode)
		store_map_add_unsure(changes_map(path), inode->ino, range->start, range->end);
	return range->file < path->next_id; /* a guest may have deleted it meanwhile */
}

void resync_on_dirty(struct data_path *path, const struct frame_header *h, const void *payload)
{
	struct resync_source *source = path->resync->source;
	struct dirty_range range;
	struct vt_rbuf r;
	if (path->role != STREAM_SOURCE || path->broken ||
	    (path->phase != RESYNC_TAKING_OVER && path->phase != RESYNC_TAKEN_OVER) ||
	    !source->by_map)
		return; /* nobody has asked */
	source->list_bad |= source->list_ended || !changes_map(path);
	vt_rbuf_init(&r, payload, h->length);
	while (!source->list_bad && vt_rbuf_left(&r) > 0)
		source->list_bad = dirty_range_get(&range, &r) < 0 || !take(path, &range);
	if (!(h->flags & FRAME_DIRTY_ALL))
		return;
	activity_log_exchange(path, h->offset);
	stage_exchange(path, h->file);
	source->list_ended = true;
}

/* The guest's later writes are sent anyway, so a copy of the map fixes what is to be compared. */
static void begin_copy(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	if (changes_map(path) && source->by_map)
		source->map = store_map_copy(changes_map(path));
	if (changes_map(path) && !source->by_map)
		store_map_all(changes_map(path));
	if (changes_map(path))
		store_map_doubt(changes_map(path));
	path->phase = RESYNC_COPY;
	speed_begin(path, &source->speed);
}

void scope_begin(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	ring_again(path->ring); /* the idle hook continues the resync */
	if (!source->by_map) {
		begin_copy(path);
		return;
	}
	source->by_map = source->list_ended && !source->list_bad;
	if (!source->by_map)
		vt_log(source->list_bad ? VT_WARN : VT_INFO, path->unit,
		       "the other host %s, so everything is compared",
		       source->list_bad ? "sent a list of its changes that can't be understood"
					: "does not say what has changed there");
	path->phase = RESYNC_SUM;
}

bool scope_next(const struct data_path *path, const struct store_inode *inode, uint64_t pos,
		uint64_t *start, uint64_t *end)
{
	const struct resync_source *source = path->resync->source;
	const struct store_map *map = source->map ? source->map : changes_map(path);
	*start = pos;
	*end = STORE_MAP_TO_END;
	if (!source->by_map || !map)
		return true;
	return store_map_next(map, inode->ino, pos, start, end);
}

static bool is_dirty(const struct store_map *map, const struct store_inode *inode, uint64_t at)
{
	uint64_t start, end;
	return store_map_next(map, inode->ino, at, &start, &end) && start <= at;
}

/*
 * After a crash the maps have all that was written lately, but the copies differ only in writes
 * that were not flushed, and either version will do. That does not hold for a file that is dirty
 * without an end: the target may have another one under its name.
 */
bool resync_target_has(const struct data_path *path, const struct store_inode *inode,
		       uint64_t offset)
{
	const struct store_map *map = path->phase >= RESYNC_COPY ? path->resync->source->map : NULL;
	const struct store_map *newer = changes_since_crash(path);
	if (!map || !link_is_up(path->link) || repair_is_due(path, inode, offset))
		return false;
	return !is_dirty(map, inode, offset) ||
	       (newer && !is_dirty(newer, inode, offset) && !is_dirty(map, inode, INT64_MAX));
}

/* The most ranges that are marked at once. More would take too long, since the guest waits. */
#define REST_MAX 65536u

bool scope_mark_rest(struct data_path *path)
{
	const struct resync_source *source = path->resync->source;
	uint64_t pos = source->pos, start, end;
	uint32_t at = source->at, ranges = 0;
	if (source->begun_first < source->begun_next) {
		const struct resync_place *oldest =
		    &source->begun[source->begun_first % BATCHES_MAX];
		at = oldest->file;
		pos = oldest->pos;
	}
	for (uint32_t i = source->timed; i < source->files_len; i++)
		if (source->files[i].spacious)
			store_map_add_exact(changes_map(path), source->files[i].inode->ino, 0, 1);
	for (; at < source->files_len && ranges <= REST_MAX; at++, pos = 0) {
		const struct store_inode *inode = source->files[at].inode;
		for (; pos < STORE_MAP_TO_END && ranges <= REST_MAX; pos = end, ranges++) {
			if (!scope_next(path, inode, pos, &start, &end))
				break;
			store_map_add_exact(changes_map(path), inode->ino, start, end);
		}
	}
	return ranges <= REST_MAX;
}

/*
 * Adds up the bytes to compare in one file. Holes count only up to the amount of data that the file
 * has. Returns false if the time is up and it must be called again.
 */
static bool sum_file(struct data_path *path, const struct resync_file *file, uint64_t until_ns)
{
	struct resync_source *source = path->resync->source;
	uint64_t start, end, size = 0;
	struct stat st;
	if (!source->by_map)
		source->sum = file->data;
	while (source->sum < file->data &&
	       scope_next(path, file->inode, source->pos, &start, &end)) {
		if (size == 0 && store_stat(file->inode, &st) >= 0)
			size = (uint64_t)st.st_size;
		if (start >= size)
			break;
		source->sum += (end < size ? end : size) - start;
		source->pos = end;
		if (end >= size)
			break;
		if (vt_boottime_ns() >= until_ns)
			return false;
	}
	return true;
}

void scope_sum(struct data_path *path)
{
	struct resync_source *source = path->resync->source;
	uint64_t until_ns = vt_boottime_ns() + PATH_PIECE_NS;
	if (!path->connected || path->broken)
		return;
	for (; source->at < source->files_len; source->at++) {
		struct resync_file *file = &source->files[source->at];
		if (vt_boottime_ns() >= until_ns || !sum_file(path, file, until_ns)) {
			ring_again(path->ring);
			return;
		}
		file->data = source->sum < file->data ? source->sum : file->data;
		path->resync->total_bytes += file->data;
		source->sum = source->pos = 0;
	}
	source->at = 0;
	begin_copy(path);
	resync_step(path);
}
