// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/dirty_range.h"

#include <errno.h>

void dirty_range_put(struct vt_wbuf *w, const struct dirty_range *range)
{
	vt_put_u64(w, range->file);
	vt_put_u64(w, range->start);
	vt_put_u64(w, range->end);
}

int dirty_range_get(struct dirty_range *range, struct vt_rbuf *r)
{
	range->file = vt_get_u64(r);
	range->start = vt_get_u64(r);
	range->end = vt_get_u64(r);
	bool whole = range->start == 0 && range->end == DIRTY_RANGE_TO_END;
	if (r->failed || range->start >= range->end || (range->file == 0 && !whole))
		return -EBADMSG;
	return 0;
}
