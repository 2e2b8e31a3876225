// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/sector.h"

#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

void sc_begin(struct vt_wbuf *w, uint8_t *out)
{
	memset(out, 0, SC_SIZE);
	vt_wbuf_init(w, out, SC_ROOM);
}

void sc_seal(uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out + SC_ROOM, 8);
	vt_put_u64(&w, XXH3_64bits(out, SC_ROOM));
}

bool sc_open(struct vt_rbuf *r, const uint8_t *in)
{
	vt_rbuf_init(r, in + SC_ROOM, 8);
	bool whole = vt_get_u64(r) == XXH3_64bits(in, SC_ROOM);
	vt_rbuf_init(r, in, SC_ROOM);
	return whole;
}

bool sc_ends(struct vt_rbuf *r)
{
	while (vt_rbuf_left(r) > 0)
		if (vt_get_u8(r) != 0)
			return false;
	return !r->failed;
}
