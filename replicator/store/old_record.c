// SPDX-License-Identifier: GPL-2.0-or-later
#include "store/old_record.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/buf.h"
#include "store/old.h"

#define MAGIC 0x646c6f7774776d76u /* OR_MAGIC */
#define MARK (1ull << 63)	  /* for an inode number, with the place of the mark */
#define SUMMED (OR_HEAD - 8u)	  /* all of the head but its checksum */
#define FIRST_BITS 10

static bool is_zero(const uint8_t *bytes, uint32_t length)
{
	return length == 0 || (bytes[0] == 0 && memcmp(bytes, bytes + 1, length - 1) == 0);
}

/* The content's checksum begins with that of the head. */
static uint64_t sum(const uint8_t *head, const uint8_t *content, uint32_t stored)
{
	return XXH3_64bits_withSeed(content, stored, XXH3_64bits(head, SUMMED));
}

size_t or_encode(uint8_t *out, uint64_t inode, uint64_t offset, uint32_t length)
{
	struct vt_wbuf w;
	uint32_t stored = is_zero(out + OR_HEAD, length) ? 0 : length;
	vt_wbuf_init(&w, out, OR_HEAD);
	vt_put_u64(&w, MAGIC);
	vt_put_u64(&w, inode);
	vt_put_u64(&w, offset);
	vt_put_u32(&w, length);
	vt_put_u32(&w, stored);
	vt_put_u64(&w, sum(out, out + OR_HEAD, stored));
	return OR_HEAD + stored;
}

bool or_decode(struct or_head *out, const uint8_t *head)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, head, OR_HEAD);
	bool ours = vt_get_u64(&r) == MAGIC;
	out->inode = vt_get_u64(&r);
	out->offset = vt_get_u64(&r);
	out->length = vt_get_u32(&r);
	out->stored = vt_get_u32(&r);
	out->checksum = vt_get_u64(&r);
	return ours && out->length <= VS_OLD_GRAIN && out->offset % VS_OLD_GRAIN == 0 &&
	       out->offset <= INT64_MAX - VS_OLD_GRAIN &&
	       (out->stored == 0 || out->stored == out->length);
}

bool or_intact(const struct or_head *head, const uint8_t *content)
{
	return head->checksum == sum(content - OR_HEAD, content, head->stored);
}

void or_encode_mark(uint8_t *out, uint64_t at)
{
	or_encode(out, MARK | at, 0, 0);
}

bool or_is_mark(const struct or_head *head, uint64_t at)
{
	return head->inode == (MARK | at) && head->length == 0;
}

/* ---- which grains ---------------------------------------------------------------------------- */

static struct or_group *place_of(const struct or_table *t, uint64_t inode, uint64_t number)
{
	uint64_t mask = (1ull << t->bits) - 1;
	uint64_t at = ((inode ^ number * 0xff51afd7ed558ccdu) * 0x9e3779b97f4a7c15u) >> 20;
	struct or_group *g = &t->group[at & mask];
	while (g->grains && (g->inode != inode || g->number != number))
		g = &t->group[++at & mask];
	return g;
}

bool or_table_has(const struct or_table *t, uint64_t inode, uint64_t grain)
{
	return t->group && place_of(t, inode, grain / 64)->grains >> grain % 64 & 1;
}

static int grow(struct or_table *t)
{
	struct or_table more = {.bits = t->group ? t->bits + 1 : FIRST_BITS, .count = t->count};
	more.group = calloc(1ull << more.bits, sizeof *more.group);
	if (!more.group)
		return -ENOMEM;
	for (uint64_t i = 0; t->group && i < 1ull << t->bits; i++)
		if (t->group[i].grains)
			*place_of(&more, t->group[i].inode, t->group[i].number) = t->group[i];
	free(t->group);
	*t = more;
	return 0;
}

int or_table_add(struct or_table *t, uint64_t inode, uint64_t grain)
{
	if ((!t->group || t->count >= 1ull << (t->bits - 1)) && grow(t) < 0)
		return -ENOMEM;
	struct or_group *g = place_of(t, inode, grain / 64);
	if (!g->grains) {
		*g = (struct or_group){.inode = inode, .number = grain / 64};
		t->count++;
	}
	g->grains |= 1ull << grain % 64;
	return 0;
}

void or_table_free(struct or_table *t)
{
	free(t->group);
	*t = (struct or_table){0};
}
