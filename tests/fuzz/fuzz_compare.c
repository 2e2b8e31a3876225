// SPDX-License-Identifier: GPL-2.0-or-later
/* A question or an answer of a verification: its head, then entries as far as there are any. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/compare.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint8_t head[COMPARE_HEAD], bytes[COMPARE_ENTRY_MAX];
	struct compare_msg m;
	struct compare_entry e, again;
	struct vt_wbuf w;
	struct vt_rbuf r;
	int rc = compare_get(&m, data, size);
	require(rc == 0 || rc == -EBADMSG);
	if (rc < 0)
		return 0;
	require(m.rest_len == size - COMPARE_HEAD);
	vt_wbuf_init(&w, head, sizeof head);
	compare_put_head(&w, &m);
	require(!w.failed && memcmp(head, data, COMPARE_HEAD) == 0);
	char run[METAOP_NAME_MAX + 1], name[METAOP_NAME_MAX + 1];
	if (compare_get_aside(&m, run, name) == 0) /* neither leads out of its directory */
		require(run[0] && !strchr(run, '/') && strcmp(run, "..") != 0 &&
			!strchr(name, '/') && strcmp(name, "..") != 0);
	struct compare_repair repair;
	const uint8_t *kept = compare_get_keep(&m, run, &repair);
	if (kept)
		require(!strchr(run, '/') && strcmp(run, "..") != 0 &&
			kept + repair.length == data + size);
	vt_rbuf_init(&r, m.rest, m.rest_len);
	while (vt_rbuf_left(&r) > 0 && compare_get_entry(&e, &r) == 0) {
		vt_wbuf_init(&w, bytes, sizeof bytes);
		compare_put_entry(&w, &e);
		require(!w.failed);
		struct vt_rbuf back;
		vt_rbuf_init(&back, bytes, w.len);
		require(compare_get_entry(&again, &back) == 0 && vt_rbuf_done(&back));
		require(again.absent == e.absent && strcmp(again.name, e.name) == 0);
		require(compare_differs(&e, &again) == 0);
	}
	return 0;
}
