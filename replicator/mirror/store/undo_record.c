// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/undo_record.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/data/buf.h"
#include "mirror/store/undo.h"

#define MAGIC 0x646c6f7774776d76u /* UNDO_MAGIC */
/* A mark has this bit and its own file offset in place of an inode number. */
#define MARK (1ull << 63)
#define SUMMED (UNDO_HEAD - 8u) /* all of the head but its checksum */
#define FIRST_BITS 10
#define FIRST_GROUPS 512u

static bool is_zero(const uint8_t *bytes, uint32_t length)
{
	return length == 0 || (bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0);
}

/* The checksum of the header is the seed for that of the content. */
static uint64_t sum(const uint8_t *head, const uint8_t *content, uint32_t stored)
{
	return XXH3_64bits_withSeed(content, stored, XXH3_64bits(head, SUMMED));
}

size_t undo_encode(uint8_t *out, uint64_t inode, uint64_t offset, uint32_t length)
{
	struct vt_wbuf w;
	uint32_t stored = is_zero(out + UNDO_HEAD, length) ? 0 : length;
	vt_wbuf_init(&w, out, UNDO_HEAD);
	vt_put_u64(&w, MAGIC);
	vt_put_u64(&w, inode);
	vt_put_u64(&w, offset);
	vt_put_u32(&w, length);
	vt_put_u32(&w, stored);
	vt_put_u64(&w, sum(out, out + UNDO_HEAD, stored));
	return UNDO_HEAD + stored;
}

bool undo_decode(struct undo_head *out, const uint8_t *head)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, head, UNDO_HEAD);
	bool ours = vt_get_u64(&r) == MAGIC;
	out->inode = vt_get_u64(&r);
	out->offset = vt_get_u64(&r);
	out->length = vt_get_u32(&r);
	out->stored = vt_get_u32(&r);
	out->checksum = vt_get_u64(&r);
	return ours && out->length <= STORE_UNDO_GRAIN && out->offset % STORE_UNDO_GRAIN == 0 &&
	       out->offset <= INT64_MAX - STORE_UNDO_GRAIN &&
	       (out->stored == 0 || out->stored == out->length);
}

bool undo_intact(const struct undo_head *head, const uint8_t *content)
{
	return head->checksum == sum(content - UNDO_HEAD, content, head->stored);
}

void undo_encode_mark(uint8_t *out, uint64_t at)
{
	undo_encode(out, MARK | at, 0, 0);
}

bool undo_is_mark(const struct undo_head *head, uint64_t at)
{
	return head->inode == (MARK | at) && head->length == 0;
}

/* ---- which grains ---------------------------------------------------------------------------- */

struct group {
	struct vt_hash_link link;
	uint64_t inode, number;
	uint64_t grains; /* 64 of them, a bit each */
};

/* Each block holds as many groups as all earlier ones together, so few allocations are needed. */
struct undo_block {
	struct undo_block *before;
	size_t used, size;
	struct group group[];
};

static uint64_t hash_of(const struct vt_hash_link *link)
{
	const struct group *g = VT_HASH_ENTRY(link, struct group, link);
	return vt_hash_with(g->inode, g->number);
}

static struct group *find(const struct undo_table *t, uint64_t inode, uint64_t number)
{
	VT_HASH_EACH (struct group, g, link, &t->groups, vt_hash_with(inode, number))
		if (g->inode == inode && g->number == number)
			return g;
	return NULL;
}

bool undo_table_has(const struct undo_table *t, uint64_t inode, uint64_t grain)
{
	const struct group *g = find(t, inode, grain / 64);
	return g && g->grains >> grain % 64 & 1;
}

/* Returns the new group, or NULL if out of memory. */
static struct group *add_group(struct undo_table *t, uint64_t inode, uint64_t number)
{
	if (!t->groups.chain && vt_hash_init(&t->groups, FIRST_BITS, hash_of) < 0)
		return NULL;
	if (!t->newest || t->newest->used == t->newest->size) {
		size_t size = t->newest ? t->groups.count : FIRST_GROUPS;
		struct undo_block *block = malloc(sizeof *block + size * sizeof block->group[0]);
		if (!block)
			return NULL;
		*block = (struct undo_block){.before = t->newest, .size = size};
		t->newest = block;
	}
	struct group *g = &t->newest->group[t->newest->used++];
	*g = (struct group){.inode = inode, .number = number};
	vt_hash_add(&t->groups, &g->link, hash_of(&g->link));
	return g;
}

int undo_table_add(struct undo_table *t, uint64_t inode, uint64_t grain)
{
	struct group *g = find(t, inode, grain / 64);
	if (!g)
		g = add_group(t, inode, grain / 64);
	if (!g)
		return -ENOMEM;
	g->grains |= 1ull << grain % 64;
	return 0;
}

void undo_table_free(struct undo_table *t)
{
	while (t->newest) {
		struct undo_block *block = t->newest;
		t->newest = block->before;
		free(block);
	}
	vt_hash_free(&t->groups);
}
