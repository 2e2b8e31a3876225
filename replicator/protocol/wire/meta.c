// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/meta.h"

#include <errno.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/data/buf.h"
#include "protocol/wire/eras.h"

static const char magic[8] = {'v', 'm', 't', 'w', 'm', 'e', 't', 'a'};
#define LEASE_MAX_MS 600000 /* as base/conf/unitconf.c */
#define CHECKSUM_AT (META_SLOT_SIZE - 8)

static void put_durable(struct vt_wbuf *w, const struct core_durable *d)
{
	vt_put_bytes(w, d->unit_id, sizeof d->unit_id);
	vt_put_bytes(w, d->boot_id, sizeof d->boot_id);
	vt_put_u8(w, (uint8_t)d->standing);
	vt_put_u32(w, d->lease_ms);
	vt_put_u8(w, d->fork);
	vt_put_u64(w, d->map_base);
	vt_put_u64(w, d->undo);
	coremsg_put_log(w, &d->log);
}

void meta_encode(const struct meta_record *rec, uint8_t *out)
{
	struct vt_wbuf w;
	memset(out, 0, META_SLOT_SIZE);
	vt_wbuf_init(&w, out, CHECKSUM_AT);
	vt_put_bytes(&w, magic, sizeof magic);
	vt_put_u32(&w, META_FORMAT);
	vt_put_u64(&w, rec->generation);
	put_durable(&w, &rec->durable);
	vt_wbuf_init(&w, out + CHECKSUM_AT, 8);
	vt_put_u64(&w, XXH3_64bits(out, CHECKSUM_AT));
}

static bool get_durable(struct vt_rbuf *r, struct core_durable *d)
{
	vt_get_bytes(r, d->unit_id, sizeof d->unit_id);
	vt_get_bytes(r, d->boot_id, sizeof d->boot_id);
	uint8_t standing = vt_get_u8(r);
	d->lease_ms = vt_get_u32(r);
	uint8_t flags = vt_get_u8(r);
	d->map_base = vt_get_u64(r);
	d->undo = vt_get_u64(r);
	coremsg_get_log(r, &d->log);
	if (standing < CORE_SYNCING || standing > CORE_SOLO || flags > 1 ||
	    d->lease_ms > LEASE_MAX_MS)
		return false;
	d->fork = flags;
	d->standing = (enum core_standing)standing;
	return !r->failed;
}

int meta_decode(struct meta_record *rec, const uint8_t *in)
{
	static const uint8_t zero[META_SLOT_SIZE];
	struct vt_rbuf r;
	uint8_t found[sizeof magic];
	if (memcmp(in, zero, META_SLOT_SIZE) == 0)
		return -ENODATA;
	vt_rbuf_init(&r, in + CHECKSUM_AT, 8);
	if (vt_get_u64(&r) != XXH3_64bits(in, CHECKSUM_AT))
		return -EBADMSG;
	memset(rec, 0, sizeof *rec);
	vt_rbuf_init(&r, in, CHECKSUM_AT);
	vt_get_bytes(&r, found, sizeof found);
	if (memcmp(found, magic, sizeof magic) != 0)
		return -EBADMSG;
	if (vt_get_u32(&r) != META_FORMAT)
		return -EPROTONOSUPPORT;
	rec->generation = vt_get_u64(&r);
	if (!get_durable(&r, &rec->durable))
		return -EBADMSG;
	return 0;
}

int meta_choose(const struct meta_record rec[2], const int res[2], int *damaged)
{
	uint64_t a = rec[0].generation, b = rec[1].generation;
	/*
	 * The slots are written in turn, so two valid ones are one generation apart. Otherwise the
	 * disk has lost a write that it had confirmed, or one slot was restored from an older copy.
	 */
	bool gap = res[0] == 0 && res[1] == 0 && a != b + 1 && b != a + 1;
	*damaged = (res[0] < 0) != (res[1] < 0) || gap;
	if (res[0] == -EPROTONOSUPPORT || res[1] == -EPROTONOSUPPORT)
		return -EPROTONOSUPPORT;
	if (res[0] < 0 && res[1] < 0)
		return -EBADMSG;
	return res[0] < 0 || (res[1] == 0 && rec[1].generation > rec[0].generation);
}

void meta_distrust(struct core_durable *durable)
{
	if (durable->standing == CORE_SOLO)
		durable->standing = CORE_OUTDATED;
	durable->map_base = 0; /* the record cannot vouch for what has changed since */
}
