// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Marks and unmarks ranges in the map of changes (map.h).
 *
 * A record covers one region of a file, which is divided into 64 pieces with one bit each. At level
 * 0 a piece is a grain; at each higher level it is a whole region of the level below, so a long
 * range needs few records. The first record stands for all files, and is used when the table is
 * full.
 */
#include "mirror/store/map.h"

#include <assert.h>
#include <string.h>

#include "mirror/store/map_internal.h"

/* ---- the table ---- */

static uint64_t hash_of(uint64_t file, uint64_t region, unsigned level)
{
	return vt_hash_with(vt_hash_with(file, level), region);
}

static struct store_change *find(struct store_map *m, uint64_t file, uint64_t region,
				 unsigned level)
{
	VT_HASH_EACH (struct store_change, r, link, &m->table, hash_of(file, region, level))
		if (r->file == file && r->region == region && r->level == level)
			return r;
	return NULL;
}

void store_map_touch_block(struct store_map *m, uint32_t block)
{
	m->changed[block / 64] |= 1ull << block % 64;
}

/* Marks r's block as changed. Returns the round that will write it, which is the next to begin. */
static uint64_t touch(struct store_map *m, const struct store_change *r)
{
	store_map_touch_block(m, 1 + (uint32_t)(r - m->records) / MAPBLOCK_RECORDS);
	return m->rounds + 1;
}

struct store_change *store_map_put(struct store_map *m, struct store_change *r, uint64_t file,
				   uint64_t region, unsigned level)
{
	*r = (struct store_change){.file = file,
				   .region = region,
				   .level = (uint8_t)level,
				   .taken = true};
	vt_hash_add(&m->table, &r->link, hash_of(file, region, level));
	store_map_order_add(m, r);
	return r;
}

/* Returns the first record, which is reserved to mark all files when the table is full. */
static struct store_change *everything(struct store_map *m)
{
	return &m->records[0];
}

/* While all files are marked, no other record is added. */
static struct store_change *find_or_add(struct store_map *m, uint64_t file, uint64_t region,
					unsigned level)
{
	struct store_change *r = find(m, file, region, level), *all = everything(m);
	if (r || all->recent)
		return r ? r : all;
	if (m->used < m->count)
		return store_map_put(m, &m->records[m->used++], file, region, level);
	if (all->taken)
		return all;
	return store_map_put(m, all, 0, 0, MAPBLOCK_LEVELS - 1);
}

/* ---- ranges ---- */

struct part {
	uint64_t region, bits;
	unsigned level;
};

static uint64_t grains_up(uint64_t end)
{
	return end / MAPBLOCK_GRAIN + (end % MAPBLOCK_GRAIN > 0);
}

/*
 * Takes the next part of [*at, end), counted in grains. Returns false if none is left. A long range
 * is split into few parts of high levels.
 */
static bool next_part(uint64_t *at, uint64_t end, struct part *part)
{
	unsigned level = 0, shift = 0;
	if (*at >= end)
		return false;
	while (level + 1 < MAPBLOCK_LEVELS) {
		uint64_t above = 1ull << (shift + MAPBLOCK_LEVEL_BITS);
		if (*at % above != 0 || end - *at < above)
			break;
		level++;
		shift += MAPBLOCK_LEVEL_BITS;
	}
	unsigned first = (unsigned)(*at >> shift) % 64;
	uint64_t pieces = (end - *at) >> shift;
	unsigned n = pieces < 64 - first ? (unsigned)pieces : 64 - first;
	part->level = level;
	part->region = *at >> (shift + MAPBLOCK_LEVEL_BITS);
	part->bits = (n == 64 ? UINT64_MAX : (1ull << n) - 1) << first;
	*at += (uint64_t)n << shift;
	return true;
}

static void name_around(struct store_map *m, struct store_change *r)
{
	r->around = r->level == 0 ? UINT64_MAX : r->around | r->dirty;
	r->ticket = touch(m, r);
}

/* Marks the neighbouring regions on the disk only, so that a later write there need not wait. */
static void name_beside(struct store_map *m, uint64_t file, uint64_t region, bool hot)
{
	uint32_t group = store_named_at_once(m->used, 256);
	uint64_t first = region - region % group;
	for (uint64_t n = first; n < first + group && m->used < m->count / 2; n++) {
		struct store_change *r = find(m, file, n, 0);
		if (!r)
			r = store_map_put(m, &m->records[m->used++], file, n, 0);
		if (!r->around)
			name_around(m, r);
		r->hot |= hot;
	}
}

enum how { SURE, UNSURE, EXACT };

/*
 * Marks these pieces of r, and returns the round to wait for. Marks that are already on the disk
 * stay there until store_map_trim or store_map_forget.
 */
static uint64_t name(struct store_map *m, struct store_change *r, uint64_t bits, enum how how)
{
	bool is_new = !r->around;
	if (r == everything(m))
		bits = UINT64_MAX;
	r->dirty |= bits;
	r->recent |= bits;
	r->unsure |= how != SURE;
	r->hot |= how == SURE && r->level == 0;
	if (!(bits & ~r->around))
		return r->ticket;
	if (how == EXACT) {
		r->around |= bits;
		r->ticket = touch(m, r);
		return r->ticket;
	}
	name_around(m, r);
	if (is_new && r->level == 0)
		name_beside(m, r->file, r->region, r->hot);
	return r->ticket;
}

static uint64_t add(struct store_map *m, uint64_t file, uint64_t start, uint64_t end, enum how how)
{
	uint64_t ticket = 0, at = start / MAPBLOCK_GRAIN;
	struct part part;
	if (file == 0)
		return store_map_all(m);
	while (next_part(&at, grains_up(end), &part)) {
		struct store_change *r = find_or_add(m, file, part.region, part.level);
		uint64_t now = name(m, r, part.bits, how);
		ticket = now > ticket ? now : ticket;
	}
	return ticket;
}

uint64_t store_map_add(struct store_map *m, uint64_t file, uint64_t start, uint64_t end)
{
	return add(m, file, start, end, SURE);
}

uint64_t store_map_add_unsure(struct store_map *m, uint64_t file, uint64_t start, uint64_t end)
{
	return add(m, file, start, end, UNSURE);
}

void store_map_add_exact(struct store_map *m, uint64_t file, uint64_t start, uint64_t end)
{
	add(m, file, start, end, EXACT);
}

uint64_t store_map_all(struct store_map *m)
{
	struct store_change *all = everything(m);
	if (!all->taken)
		store_map_put(m, all, 0, 0, MAPBLOCK_LEVELS - 1);
	return name(m, all, UINT64_MAX, UNSURE);
}

/* ---- stages of a resync ---- */

void store_map_doubt(struct store_map *m)
{
	for (uint32_t i = 0; i < m->used; i++) {
		m->records[i].unsure = true;
		m->records[i].hot = false;
	}
}

void store_map_mark(struct store_map *m)
{
	for (uint32_t i = 0; i < m->used; i++)
		m->records[i].recent = 0;
}

void store_map_forget(struct store_map *m)
{
	for (uint32_t i = 0; i < m->used; i++) {
		struct store_change *r = &m->records[i];
		uint64_t around = r->hot ? r->around : r->recent;
		if (r->around != around)
			touch(m, r);
		r->dirty = r->recent;
		r->around = around;
	}
	m->head.from_log = false;
	store_map_touch_block(m, 0);
}

/* ---- eras ---- */

uint64_t store_map_next_round(const struct store_map *m)
{
	return m->rounds + 1;
}

void store_map_trim(struct store_map *m)
{
	for (uint32_t i = 0; i < m->used; i++) {
		struct store_change *r = &m->records[i];
		if (!r->taken || r->around == r->dirty)
			continue;
		r->around = r->dirty;
		touch(m, r);
	}
}

bool store_map_covers(const struct store_map *m, uint64_t since)
{
	return since && (m->head.since[0] == since || m->head.since[1] == since);
}

uint64_t store_map_rebase(struct store_map *m, uint64_t was, uint64_t since)
{
	m->head.since[0] = was;
	m->head.since[1] = since;
	store_map_touch_block(m, 0);
	return m->rounds + 1;
}

static void visit_dirty_ranges(const struct store_change *r, store_map_visit visit, void *ctx)
{
	uint64_t bits = r->dirty;
	uint64_t piece = (uint64_t)MAPBLOCK_GRAIN << (r->level * MAPBLOCK_LEVEL_BITS),
		 at = r->region * 64;
	for (unsigned b = 0, first; b < 64; b++) {
		for (first = b; b < 64 && bits >> b & 1;)
			b++;
		uint64_t end = (at + b) * piece; /* 0 stands for 2^64 */
		if (b > first)
			visit(ctx, r->file, (at + first) * piece, end ? end : STORE_MAP_TO_END);
	}
}

void store_map_each(const struct store_map *m, store_map_visit visit, void *ctx)
{
	for (uint32_t i = 0; i < m->used; i++)
		if (m->records[i].taken)
			visit_dirty_ranges(&m->records[i], visit, ctx);
}
