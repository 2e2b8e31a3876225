// SPDX-License-Identifier: GPL-2.0-or-later
/* What the target of a resync names, as far as its ranges are any. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/dirty_range.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t bytes[DIRTY_RANGE_SIZE];
	struct dirty_range range;
	struct vt_wbuf w;
	struct vt_rbuf r;
	vt_rbuf_init(&r, data, size);
	while (vt_rbuf_left(&r) > 0) {
		size_t at = r.pos;
		int rc = dirty_range_get(&range, &r);
		require(rc == 0 || rc == -EBADMSG);
		if (rc < 0)
			return 0;
		require(range.start < range.end);
		require(range.file != 0 || (range.start == 0 && range.end == DIRTY_RANGE_TO_END));
		vt_wbuf_init(&w, bytes, sizeof bytes);
		dirty_range_put(&w, &range);
		require(!w.failed && w.len == DIRTY_RANGE_SIZE &&
			memcmp(bytes, data + at, DIRTY_RANGE_SIZE) == 0);
	}
	return 0;
}
