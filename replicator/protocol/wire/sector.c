// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/sector.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

void sector_begin(struct vt_wbuf *w, uint8_t *out)
{
	memset(out, 0, SECTOR_SIZE);
	vt_wbuf_init(w, out, SECTOR_ROOM);
}

void sector_seal(uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out + SECTOR_ROOM, 8);
	vt_put_u64(&w, XXH3_64bits(out, SECTOR_ROOM));
}

bool sector_open(struct vt_rbuf *r, const uint8_t *in)
{
	vt_rbuf_init(r, in + SECTOR_ROOM, 8);
	bool whole = vt_get_u64(r) == XXH3_64bits(in, SECTOR_ROOM);
	vt_rbuf_init(r, in, SECTOR_ROOM);
	return whole;
}

bool sector_ends(struct vt_rbuf *r)
{
	while (vt_rbuf_left(r) > 0)
		if (vt_get_u8(r) != 0)
			return false;
	return !r->failed;
}
