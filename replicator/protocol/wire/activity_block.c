// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/activity_block.h"

#include <errno.h>
#include <string.h>

static const char magic[8] = {'v', 'm', 't', 'w', 'a', 'l', 'o', 'g'};

void activity_put_head(const struct activity_head *head, uint8_t *out)
{
	struct vt_wbuf w;
	sector_begin(&w, out);
	vt_put_bytes(&w, magic, sizeof magic);
	vt_put_u32(&w, ACTIVITY_FORMAT);
	vt_put_u32(&w, head->blocks);
	vt_put_u64(&w, head->id);
	vt_put_u64(&w, head->place);
	vt_put_u64(&w, head->base);
	sector_seal(out);
}

int activity_get_head(struct activity_head *head, const uint8_t *in)
{
	struct vt_rbuf r;
	uint8_t found[sizeof magic];
	if (!sector_open(&r, in))
		return -EBADMSG;
	vt_get_bytes(&r, found, sizeof found);
	if (memcmp(found, magic, sizeof magic) != 0)
		return -EBADMSG;
	if (vt_get_u32(&r) != ACTIVITY_FORMAT)
		return -EPROTONOSUPPORT;
	head->blocks = vt_get_u32(&r);
	head->id = vt_get_u64(&r);
	head->place = vt_get_u64(&r);
	head->base = vt_get_u64(&r);
	bool sane =
	    head->blocks > 0 && head->blocks <= ACTIVITY_BLOCKS_MAX && activity_id_ok(head->id);
	if (!sane || !sector_ends(&r))
		return -EBADMSG;
	return 0;
}

void activity_put_block(const struct activity_block *block, uint8_t *out)
{
	struct vt_wbuf w;
	sector_begin(&w, out);
	vt_put_u64(&w, block->id);
	vt_put_u32(&w, block->number);
	vt_put_u32(&w, 0);
	for (unsigned i = 0; i < ACTIVITY_RECORDS; i++) {
		vt_put_u64(&w, block->record[i].file);
		vt_put_u32(&w, block->record[i].number);
	}
	sector_seal(out);
}

int activity_get_block(struct activity_block *block, const uint8_t *in)
{
	struct vt_rbuf r;
	if (!sector_open(&r, in))
		return -EBADMSG;
	block->id = vt_get_u64(&r);
	block->number = vt_get_u32(&r);
	bool sane = vt_get_u32(&r) == 0;
	for (unsigned i = 0; i < ACTIVITY_RECORDS; i++) {
		struct activity_record *rec = &block->record[i];
		rec->file = vt_get_u64(&r);
		rec->number = vt_get_u32(&r);
		sane =
		    sane && (rec->file != 0 || rec->number == 0 || rec->number == ACTIVITY_WHOLE);
	}
	if (!sane || !sector_ends(&r))
		return -EBADMSG;
	return 0;
}
