// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The activity log's table in memory, and its encoding (activity.h).
 *
 * Regions are appended to an array whose order is that of the file, so a round of writing covers
 * only the last blocks. A hash table finds them. Each region records the epoch in which it was last
 * touched. A checkpoint begins a new epoch, and the next log keeps only the regions of that epoch.
 */
#include "mirror/store/activity.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/data/hash.h"
#include "protocol/wire/activity_block.h"

#define TABLE_BITS 13 /* two regions in a chain when it is full */
#define PARTS 1024u   /* A change of more regions than this counts as one of the whole file. */
#define AHEAD 8u      /* The number of regions that are listed ahead of a sequential writer. */

static_assert(STORE_ACTIVITY_RECORDS == STORE_ACTIVITY_BLOCKS * ACTIVITY_RECORDS,
	      "the file holds the whole table");

struct region {
	struct vt_hash_link link;
	uint64_t file;
	uint32_t number;
	uint32_t epoch; /* in which it was touched last */
};

struct store_activity {
	struct activity_head head;
	uint32_t epoch; /* counts the marks */
	/* The number of regions. Their order in the array is their order in the file. */
	uint32_t len;
	uint32_t stored;   /* how many regions are on the disk */
	uint32_t gathered; /* how many will be after the current round */
	bool renewed;	   /* all of the file has to be written */
	struct region region[STORE_ACTIVITY_RECORDS];
	struct vt_hash table; /* of the regions */
	uint8_t bytes[(1 + STORE_ACTIVITY_BLOCKS) * SECTOR_SIZE];
};

/* ---- the table ---- */

static struct region *find(const struct store_activity *log, uint64_t file, uint32_t number)
{
	VT_HASH_EACH (struct region, r, link, &log->table, vt_hash_with(file, number))
		if (r->file == file && r->number == number)
			return r;
	return NULL;
}

static struct region *put(struct store_activity *log, uint64_t file, uint32_t number,
			  uint32_t epoch)
{
	assert(log->len < STORE_ACTIVITY_RECORDS);
	struct region *r = &log->region[log->len++];
	*r = (struct region){.file = file, .number = number, .epoch = epoch};
	vt_hash_add(&log->table, &r->link, vt_hash_with(file, number));
	return r;
}

/* Adds a region. The last slot is reserved for the record that stands for all files. */
static struct region *add(struct store_activity *log, uint64_t file, uint32_t number)
{
	if (log->len < STORE_ACTIVITY_RECORDS - 1)
		return put(log, file, number, log->epoch);
	struct region *all = find(log, 0, ACTIVITY_WHOLE);
	if (all)
		return all;
	return put(log, 0, ACTIVITY_WHOLE, log->epoch);
}

static bool is_stored(const struct store_activity *log, const struct region *r)
{
	return r && (uint32_t)(r - log->region) < log->stored;
}

static bool is_current(const struct store_activity *log, const struct region *r)
{
	return r && r->epoch == log->epoch;
}

/* Returns true if this region directly follows the newest one, which suggests sequential writes. */
static bool is_next(const struct store_activity *log, uint64_t file, uint32_t number)
{
	const struct region *last = log->len > 0 ? &log->region[log->len - 1] : NULL;
	return last && last->file == file && last->number != ACTIVITY_WHOLE &&
	       last->number + 1 == number;
}

static void add_some(struct store_activity *log, uint64_t file, uint32_t from, uint32_t count)
{
	for (uint32_t n = from; n < from + count && from < ACTIVITY_WHOLE - count; n++)
		if (!find(log, file, n))
			add(log, file, n);
}

/* Adds a region, and also the neighbours that a writer would soon have to wait for. */
static struct region *add_region(struct store_activity *log, uint64_t file, uint32_t number)
{
	bool next = is_next(log, file, number);
	uint32_t group = store_named_at_once(log->len, 1024);
	struct region *r = add(log, file, number);
	/* Neighbours must never fill the table, because all files would then count as changed. */
	if (log->len + group + AHEAD < STORE_ACTIVITY_RECORDS - 1 && number != ACTIVITY_WHOLE) {
		add_some(log, file, number - number % group, group);
		add_some(log, file, number + 1, next ? AHEAD : 0);
	}
	return r;
}

bool store_activity_touch(struct store_activity *log, uint64_t file, uint64_t start, uint64_t end)
{
	const struct region *all = find(log, 0, ACTIVITY_WHOLE),
			    *whole = find(log, file, ACTIVITY_WHOLE);
	bool stored = is_stored(log, all) || is_stored(log, whole), known = true;
	bool current = is_current(log, all) || is_current(log, whole);
	uint64_t first = start / ACTIVITY_REGION,
		 last = end > start ? (end - 1) / ACTIVITY_REGION : first;
	if (end == STORE_MAP_TO_END || last - first >= PARTS || last >= ACTIVITY_WHOLE)
		first = last = ACTIVITY_WHOLE;
	for (uint64_t n = first; n <= last; n++) {
		struct region *r = find(log, file, (uint32_t)n);
		if (!r && !current)
			r = add_region(log, file, (uint32_t)n);
		if (r)
			r->epoch = log->epoch;
		known = known && (stored || is_stored(log, r));
	}
	return known;
}

void store_activity_each(const struct store_activity *log, store_map_visit visit, void *ctx)
{
	for (uint32_t i = 0; i < log->len; i++) {
		const struct region *r = &log->region[i];
		uint64_t start = r->number * ACTIVITY_REGION;
		if (r->number == ACTIVITY_WHOLE)
			visit(ctx, r->file, 0, STORE_MAP_TO_END);
		else
			visit(ctx, r->file, start, start + ACTIVITY_REGION);
	}
}

bool store_activity_is_long(const struct store_activity *log)
{
	return log->len >= STORE_ACTIVITY_LONG || find(log, 0, ACTIVITY_WHOLE);
}

/* ---- checkpoints ---- */

void store_activity_mark(struct store_activity *log)
{
	log->epoch++;
}

void store_activity_renew(struct store_activity *log, uint64_t place, uint64_t base, uint64_t id)
{
	uint32_t len = log->len;
	log->len = log->stored = log->gathered = 0;
	vt_hash_clear(&log->table);
	for (uint32_t i = 0; i < len; i++) {
		struct region r = log->region[i];
		if (r.epoch == log->epoch)
			put(log, r.file, r.number, r.epoch);
	}
	log->head = (struct activity_head){.id = id,
					   .place = place,
					   .base = base,
					   .blocks = STORE_ACTIVITY_BLOCKS};
	log->renewed = true;
}

uint64_t store_activity_id(const struct store_activity *log)
{
	return log->head.id;
}

uint64_t store_activity_base(const struct store_activity *log)
{
	return log->head.base;
}

/* ---- the file ---- */

bool store_activity_is_behind(const struct store_activity *log)
{
	return log->renewed || log->len > log->stored;
}

static void fill_block(struct store_activity *log, uint32_t number)
{
	struct activity_block block = {.id = log->head.id, .number = number};
	uint32_t first = (number - 1) * ACTIVITY_RECORDS;
	for (uint32_t i = 0; i < ACTIVITY_RECORDS && first + i < log->len; i++) {
		const struct region *r = &log->region[first + i];
		block.record[i] = (struct activity_record){.file = r->file, .number = r->number};
	}
	activity_put_block(&block, log->bytes + (size_t)number * SECTOR_SIZE);
}

const uint8_t *store_activity_gather(struct store_activity *log, size_t *len, uint64_t *offset)
{
	uint32_t from = 1 + log->stored / ACTIVITY_RECORDS, to = STORE_ACTIVITY_BLOCKS;
	assert(store_activity_is_behind(log));
	if (!log->renewed)
		to = 1 + (log->len - 1) / ACTIVITY_RECORDS;
	for (uint32_t n = from; n <= to; n++)
		fill_block(log, n);
	if (log->renewed) {
		activity_put_head(&log->head, log->bytes);
		from = 0;
	}
	log->renewed = false;
	log->gathered = log->len;
	*len = (size_t)(to + 1 - from) * SECTOR_SIZE;
	*offset = (uint64_t)from * SECTOR_SIZE;
	return log->bytes + *offset;
}

void store_activity_stored(struct store_activity *log)
{
	log->stored = log->gathered;
}

/* ---- creating, freeing and loading ---- */

struct store_activity *store_activity_new(void)
{
	struct store_activity *log = calloc(1, sizeof *log);
	if (!log || vt_hash_init(&log->table, TABLE_BITS, NULL) < 0) {
		free(log);
		return NULL;
	}
	log->epoch = 1;
	return log;
}

void store_activity_free(struct store_activity *log)
{
	if (log)
		vt_hash_free(&log->table);
	free(log);
}

static int load_block(struct store_activity *log, const uint8_t *bytes, uint32_t number)
{
	struct activity_block block;
	int rc = activity_get_block(&block, bytes + (size_t)number * SECTOR_SIZE);
	if (rc == 0 && (block.number != number || block.id != log->head.id))
		rc = -EBADMSG;
	for (uint32_t i = 0; i < ACTIVITY_RECORDS && rc == 0; i++) {
		const struct activity_record *r = &block.record[i];
		bool free_place = r->file == 0 && r->number == 0;
		if (!free_place && !find(log, r->file, r->number))
			put(log, r->file, r->number, 0);
	}
	return rc;
}

int store_activity_load(struct store_activity *log, const uint8_t *bytes, size_t size,
			uint64_t place, struct vt_fail *fail)
{
	int rc = -EBADMSG;
	if (size >= SECTOR_SIZE)
		rc = activity_get_head(&log->head, bytes);
	if (rc == 0 && (log->head.blocks != STORE_ACTIVITY_BLOCKS || size != sizeof log->bytes))
		rc = -EBADMSG;
	bool moved = rc == 0 && log->head.place != place;
	for (uint32_t n = 1; n <= STORE_ACTIVITY_BLOCKS && rc == 0 && !moved; n++)
		rc = load_block(log, bytes, n);
	if (rc == 0 && !moved) {
		log->stored = log->len;
		return 0;
	}
	vt_hash_clear(&log->table);
	struct vt_hash empty = log->table;
	memset(log, 0, sizeof *log);
	log->table = empty;
	log->epoch = 1;
	if (moved)
		return vt_fail(fail, -ESTALE, "it is about other files: the store was copied");
	if (rc == -EPROTONOSUPPORT)
		return vt_fail(fail, rc, "it was written by another version of vmtwin");
	return vt_fail(fail, rc, "it is damaged or incomplete");
}
