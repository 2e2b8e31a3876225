// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/eras.h"

void coremsg_put_log(struct vt_wbuf *w, const struct core_eralog *log)
{
	vt_put_u32(w, log->count);
	for (uint32_t i = 0; i < log->count && i < CORE_ERAS; i++) {
		const struct core_era *e = &log->era[i];
		vt_put_u64(w, e->number);
		vt_put_u64(w, e->id);
		vt_put_u64(w, e->first_seq);
		vt_put_u8(w, e->writer);
		vt_put_u8(w, e->members);
		vt_put_u8(w, e->flags);
	}
}

void coremsg_get_log(struct vt_rbuf *r, struct core_eralog *log)
{
	log->count = vt_get_u32(r);
	if (log->count > CORE_ERAS) {
		log->count = 0;
		r->failed = true;
	}
	for (uint32_t i = 0; i < log->count; i++) {
		struct core_era *e = &log->era[i];
		e->number = vt_get_u64(r);
		e->id = vt_get_u64(r);
		e->first_seq = vt_get_u64(r);
		e->writer = vt_get_u8(r);
		e->members = vt_get_u8(r);
		e->flags = vt_get_u8(r);
		if (e->writer >= CORE_SLOTS || e->members == 0 || e->members > 3)
			r->failed = true;
	}
}
