// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Orders the records of a map by file and offset, so that the next marked range is found without a
 * scan of all records.
 *
 * The structure is a treap: a binary search tree in which each record also has a pseudo-random
 * rank, and no record outranks its parent. That keeps the tree shallow. To insert a record, the
 * tree is descended to the first lower rank, and the subtree there is split into the new record's
 * two children.
 */
#include "mirror/store/map_internal.h"

static uint64_t piece_of(const struct store_change *r)
{
	return (uint64_t)MAPBLOCK_GRAIN << (r->level * MAPBLOCK_LEVEL_BITS);
}

/* Returns the byte offset at which the record's region begins. */
static uint64_t place(const struct store_change *r)
{
	return r->region * 64 * piece_of(r);
}

/*
 * Returns true if r sorts before the offset `at` of the file. A record at that very offset does so
 * only if last is given and r is not behind it in the array. Such ties occur, for example, when a
 * power cut has left a region in the map's file twice.
 */
static bool is_before(const struct store_change *r, uint64_t file, uint64_t at,
		      const struct store_change *last)
{
	if (r->file != file)
		return r->file < file;
	return place(r) != at ? place(r) < at : last && r <= last;
}

static bool precedes(const struct store_change *a, const struct store_change *b)
{
	return is_before(a, b->file, place(b), b);
}

/* Hashes the index to a rank. Different indexes have different ranks. */
static uint32_t rank(uint32_t index)
{
	index = (index ^ index >> 16) * 0x85ebca6bu;
	index = (index ^ index >> 13) * 0xc2b2ae35u;
	return index ^ index >> 16;
}

static uint32_t *way_to(struct store_change *from, const struct store_change *r)
{
	return precedes(r, from) ? &from->before : &from->behind;
}

void store_map_order_add(struct store_map *m, struct store_change *r)
{
	uint32_t index = (uint32_t)(r - m->records), *link = &m->root;
	while (*link != STORE_MAP_NONE && rank(*link) > rank(index))
		link = way_to(&m->records[*link], r);
	uint32_t below = *link, *before = &r->before, *behind = &r->behind;
	*link = index;
	while (below != STORE_MAP_NONE) {
		struct store_change *b = &m->records[below];
		if (precedes(b, r)) {
			*before = below;
			before = &b->behind;
		} else {
			*behind = below;
			behind = &b->before;
		}
		below = precedes(b, r) ? b->behind : b->before;
	}
	*before = *behind = STORE_MAP_NONE;
}

/*
 * Returns the file's first record at or after the offset `at`, or NULL. If last is given, records
 * at that offset up to and including last are skipped.
 */
static const struct store_change *first(const struct store_map *m, uint64_t file, uint64_t at,
					const struct store_change *last)
{
	const struct store_change *found = NULL;
	for (uint32_t i = m->root; i != STORE_MAP_NONE;) {
		const struct store_change *r = &m->records[i];
		bool before = is_before(r, file, at, last);
		found = before ? found : r;
		i = before ? r->behind : r->before;
	}
	return found && found->file == file ? found : NULL;
}

/* Sets [*start, *end) to r's first marked range from pos on, if that begins before *start. */
static void take_if_earlier(const struct store_change *r, uint64_t pos, uint64_t *start,
			    uint64_t *end)
{
	uint64_t bits = r->dirty, piece = piece_of(r), base = place(r);
	uint64_t skip = pos > base ? (pos - base) / piece : 0;
	bits = skip < 64 ? bits >> skip << skip : 0;
	if (!bits)
		return;
	unsigned from = (unsigned)__builtin_ctzll(bits), to = from;
	while (to < 64 && bits >> to & 1)
		to++;
	uint64_t begins = base + from * piece, ends = base + to * piece; /* 0 stands for 2^64 */
	begins = begins > pos ? begins : pos;
	if (begins >= *start)
		return;
	*start = begins;
	*end = ends ? ends : STORE_MAP_TO_END;
}

bool store_map_next(const struct store_map *m, uint64_t file, uint64_t pos, uint64_t *start,
		    uint64_t *end)
{
	uint64_t found = STORE_MAP_TO_END, scanned_at = STORE_MAP_TO_END;
	if (m->records[0].taken) /* it marks all files */
		take_if_earlier(&m->records[0], pos, &found, end);
	/* At each level, one region may begin before pos and reach beyond it. */
	for (unsigned level = 0; level < MAPBLOCK_LEVELS; level++) {
		uint64_t piece = (uint64_t)MAPBLOCK_GRAIN << (level * MAPBLOCK_LEVEL_BITS);
		uint64_t at = pos / piece / 64 * 64 * piece;
		const struct store_change *r = at != scanned_at ? first(m, file, at, NULL) : NULL;
		for (; r && place(r) == at; r = first(m, file, at, r))
			take_if_earlier(r, pos, &found, end);
		scanned_at = at;
	}
	for (const struct store_change *r = first(m, file, pos, NULL); r && place(r) < found;
	     r = first(m, file, place(r), r))
		take_if_earlier(r, pos, &found, end);
	*start = found;
	return found != STORE_MAP_TO_END;
}

bool store_map_is_sure(const struct store_map *m, uint64_t file, uint64_t pos)
{
	uint64_t grain = pos / MAPBLOCK_GRAIN, at = grain / 64 * 64 * MAPBLOCK_GRAIN;
	for (const struct store_change *r = first(m, file, at, NULL); r && place(r) == at;
	     r = first(m, file, at, r))
		if (r->level == 0)
			return r->dirty >> grain % 64 & 1 && !r->unsure;
	return false;
}
