// SPDX-License-Identifier: GPL-2.0-or-later
/* Creates, copies and frees a map of changes, and converts it to and from the bytes of its file. */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "mirror/store/map_internal.h"

/* ---- the file ---- */

static void fill_block(const struct store_map *m, uint32_t number, uint8_t *out)
{
	struct mapblock_block block = {.map = m->head.map, .number = number};
	if (number == 0) {
		mapblock_put_head(&m->head, out);
		return;
	}
	for (uint32_t i = 0; i < MAPBLOCK_RECORDS; i++) {
		const struct store_change *r = &m->records[(number - 1) * MAPBLOCK_RECORDS + i];
		if (r->around)
			block.record[i] = (struct mapblock_record){
			    .file = r->file,
			    .region = r->region,
			    .level = r->level,
			    .dirty = r->dirty,
			    .around = r->around,
			};
	}
	mapblock_put_block(&block, out);
}

static bool is_changed(const struct store_map *m, uint32_t block)
{
	return block <= m->head.blocks && m->changed[block / 64] >> block % 64 & 1;
}

size_t store_map_gather(struct store_map *m, uint8_t *bytes, size_t cap, uint64_t *offset)
{
	size_t len = 0;
	assert(cap >= MAPBLOCK_SIZE);
	if (!m->running) {
		m->running = true;
		m->rounds++;
		m->at = 0;
	}
	while (m->at <= m->head.blocks && !is_changed(m, m->at))
		m->at += m->changed[m->at / 64] ? 1 : 64 - m->at % 64;
	*offset = (uint64_t)m->at * MAPBLOCK_SIZE;
	for (; is_changed(m, m->at) && len + MAPBLOCK_SIZE <= cap; m->at++, len += MAPBLOCK_SIZE) {
		fill_block(m, m->at, bytes + len);
		m->changed[m->at / 64] &= ~(1ull << m->at % 64);
	}
	return len;
}

void store_map_stored(struct store_map *m)
{
	assert(m->running);
	m->running = false;
	m->stored = m->rounds;
}

uint64_t store_map_stored_to(const struct store_map *m)
{
	return m->stored;
}

size_t store_map_size(const struct store_map *m)
{
	return (size_t)(m->head.blocks + 1) * MAPBLOCK_SIZE;
}

void store_map_take_log(struct store_map *m)
{
	m->head.from_log = true;
	store_map_touch_block(m, 0);
}

bool store_map_is_from_log(const struct store_map *m)
{
	return m->head.from_log;
}

struct core_stage_note store_map_stage(const struct store_map *m)
{
	return m->head.stage;
}

void store_map_set_stage(struct store_map *m, struct core_stage_note stage)
{
	m->head.stage = stage;
	store_map_touch_block(m, 0);
}

uint64_t store_map_at(const struct store_map *m)
{
	return m->head.place;
}

void store_map_move(struct store_map *m, uint64_t place)
{
	m->head.place = place;
	for (uint32_t i = 0; i <= m->head.blocks; i++)
		store_map_touch_block(m, i);
}

/* ---- creating, freeing and loading ---- */

void store_map_free(struct store_map *m)
{
	if (!m)
		return;
	free(m->records);
	vt_hash_free(&m->table);
	free(m->changed);
	free(m);
}

static struct store_map *new_map(const struct mapblock_head *head)
{
	struct store_map *m = calloc(1, sizeof *m);
	if (!m)
		return NULL;
	unsigned bits = 5;
	m->head = *head;
	m->count = head->blocks * MAPBLOCK_RECORDS;
	while (2u << bits < m->count) /* two records in a chain when it is full */
		bits++;
	m->records = calloc(m->count, sizeof *m->records);
	m->changed = calloc(head->blocks / 64 + 1, sizeof *m->changed);
	if (!m->records || !m->changed || vt_hash_init(&m->table, bits, NULL) < 0) {
		store_map_free(m);
		return NULL;
	}
	m->root = STORE_MAP_NONE;
	m->used = 1; /* record 0 is reserved for all files */
	return m;
}

struct store_map *store_map_copy(const struct store_map *m)
{
	struct store_map *copy = malloc(sizeof *copy);
	if (!copy)
		return NULL;
	*copy = *m;
	copy->table = (struct vt_hash){};
	copy->changed = NULL;
	copy->records = malloc(m->used * sizeof *m->records);
	if (!copy->records) {
		free(copy);
		return NULL;
	}
	memcpy(copy->records, m->records, m->used * sizeof *m->records);
	return copy;
}

struct store_map *store_map_new(uint64_t place, uint64_t since, uint32_t records)
{
	struct mapblock_head head = {.map = vt_random_u64(),
				     .place = place,
				     .since = {since, since},
				     .blocks = records / MAPBLOCK_RECORDS + 1};
	assert(head.blocks <= MAPBLOCK_BLOCKS_MAX);
	struct store_map *m = new_map(&head);
	if (m)
		store_map_move(m, place);
	return m;
}

/*
 * After loading it is unknown whether the surroundings of a change were changed too, so they count
 * as changed. A power cut during a write may have left a region in the file twice; then both
 * records count.
 */
static void load_record(struct store_map *m, uint32_t index, const struct mapblock_record *in)
{
	struct store_change *r = &m->records[index];
	if (index >= m->used)
		m->used = index + 1;
	store_map_put(m, r, in->file, in->region, in->level);
	r->dirty = r->recent = r->around = in->around | in->dirty;
	r->unsure = true;
}

static int load_block(struct store_map *m, const struct mapblock_block *block)
{
	uint32_t first = (block->number - 1) * MAPBLOCK_RECORDS;
	for (uint32_t i = MAPBLOCK_RECORDS; i-- > 0;) {
		const struct mapblock_record *in = &block->record[i];
		bool taken = in->around | in->dirty;
		if (taken && (in->file == 0) != (first + i == 0))
			return -EBADMSG;
		if (taken)
			load_record(m, first + i, in);
	}
	return 0;
}

/* Loads from the end, so that records which were never taken stay untaken. */
static int load(struct store_map *m, const uint8_t *bytes)
{
	struct mapblock_block block;
	int rc = 0;
	for (uint32_t n = m->head.blocks; n > 0 && rc == 0; n--) {
		rc = mapblock_get_block(&block, bytes + (size_t)n * MAPBLOCK_SIZE);
		if (rc == 0 && (block.number != n || block.map != m->head.map))
			rc = -EBADMSG;
		if (rc == 0)
			rc = load_block(m, &block);
	}
	return rc;
}

int store_map_load(struct store_map **out, const uint8_t *bytes, size_t size, uint64_t place,
		   struct vt_fail *fail)
{
	struct mapblock_head head;
	int rc = -EBADMSG;
	if (size >= MAPBLOCK_SIZE)
		rc = mapblock_get_head(&head, bytes);
	if (rc == -EPROTONOSUPPORT)
		return vt_fail(fail, rc, "it was written by another version of vmtwin");
	if (rc < 0 || size != (size_t)(head.blocks + 1) * MAPBLOCK_SIZE)
		return vt_fail(fail, -EBADMSG, "it is damaged or incomplete");
	if (head.place != place)
		return vt_fail(fail, -ESTALE, "it is about other files: the store was copied");
	struct store_map *m = new_map(&head);
	if (!m)
		return vt_fail(fail, -ENOMEM, "there is no memory for it");
	rc = load(m, bytes);
	if (rc < 0) {
		store_map_free(m);
		return vt_fail(fail, rc, "it is damaged");
	}
	*out = m;
	return 0;
}
