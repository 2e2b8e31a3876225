// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/mapblock.h"

#include <errno.h>
#include <string.h>

#include "protocol/wire/sector.h"

static const char magic[8] = {'v', 'm', 't', 'w', 'm', 'a', 'p', 's'};

void mapblock_put_head(const struct mapblock_head *head, uint8_t *out)
{
	struct vt_wbuf w;
	sector_begin(&w, out);
	vt_put_bytes(&w, magic, sizeof magic);
	vt_put_u32(&w, MAPBLOCK_FORMAT);
	vt_put_u32(&w, head->blocks);
	vt_put_u64(&w, head->map);
	vt_put_u64(&w, head->place);
	vt_put_u64(&w, head->since[0]);
	vt_put_u64(&w, head->since[1]);
	vt_put_u8(&w, head->from_log);
	vt_put_u8(&w, head->stage.crashed);
	vt_put_u64(&w, head->stage.id);
	vt_put_u64(&w, head->stage.next);
	sector_seal(out);
}

int mapblock_get_head(struct mapblock_head *head, const uint8_t *in)
{
	struct vt_rbuf r;
	uint8_t found[sizeof magic];
	if (!sector_open(&r, in))
		return -EBADMSG;
	vt_get_bytes(&r, found, sizeof found);
	if (memcmp(found, magic, sizeof magic) != 0)
		return -EBADMSG;
	if (vt_get_u32(&r) != MAPBLOCK_FORMAT)
		return -EPROTONOSUPPORT;
	head->blocks = vt_get_u32(&r);
	head->map = vt_get_u64(&r);
	head->place = vt_get_u64(&r);
	head->since[0] = vt_get_u64(&r);
	head->since[1] = vt_get_u64(&r);
	uint8_t from_log = vt_get_u8(&r);
	uint8_t crashed = vt_get_u8(&r);
	head->from_log = from_log;
	head->stage.crashed = crashed;
	head->stage.id = vt_get_u64(&r);
	head->stage.next = vt_get_u64(&r);
	bool sane =
	    head->blocks > 0 && head->blocks <= MAPBLOCK_BLOCKS_MAX && (from_log | crashed) <= 1;
	if (!sane || !sector_ends(&r))
		return -EBADMSG;
	return 0;
}

static bool record_ok(const struct mapblock_record *r)
{
	if ((r->around | r->dirty) == 0)
		return r->file == 0 && r->region == 0 && r->level == 0;
	return r->level < MAPBLOCK_LEVELS && r->region < mapblock_regions(r->level) &&
	       (r->file != 0 || r->level == MAPBLOCK_LEVELS - 1);
}

/* The level is stored in the bits above the region, which needs 42 bits. */
#define LEVEL_AT 56u

void mapblock_put_block(const struct mapblock_block *block, uint8_t *out)
{
	struct vt_wbuf w;
	sector_begin(&w, out);
	vt_put_u64(&w, block->map);
	vt_put_u32(&w, block->number);
	vt_put_u32(&w, 0);
	for (unsigned i = 0; i < MAPBLOCK_RECORDS; i++) {
		const struct mapblock_record *r = &block->record[i];
		vt_put_u64(&w, r->file);
		vt_put_u64(&w, (uint64_t)r->level << LEVEL_AT | r->region);
		vt_put_u64(&w, r->around);
		vt_put_u64(&w, r->dirty);
	}
	sector_seal(out);
}

int mapblock_get_block(struct mapblock_block *block, const uint8_t *in)
{
	struct vt_rbuf r;
	if (!sector_open(&r, in))
		return -EBADMSG;
	memset(block, 0, sizeof *block);
	block->map = vt_get_u64(&r);
	block->number = vt_get_u32(&r);
	bool sane = vt_get_u32(&r) == 0;
	for (unsigned i = 0; i < MAPBLOCK_RECORDS; i++) {
		struct mapblock_record *rec = &block->record[i];
		rec->file = vt_get_u64(&r);
		uint64_t where = vt_get_u64(&r);
		rec->level = (uint8_t)(where >> LEVEL_AT);
		rec->region = where & ((1ull << LEVEL_AT) - 1);
		rec->around = vt_get_u64(&r);
		rec->dirty = vt_get_u64(&r);
		sane = sane && record_ok(rec);
	}
	if (!sane || !sector_ends(&r))
		return -EBADMSG;
	return 0;
}
