// SPDX-License-Identifier: GPL-2.0-or-later
/* A list of renames or of removals from the peer, or from a file that a power cut has torn. */
#include "tests/fuzz/fuzz.h"

#include "protocol/wire/removals.h"
#include "protocol/wire/renames.h"

static void decode_removals(const uint8_t *data, size_t size)
{
	struct removals list;
	if (removals_decode(&list, data, size) < 0)
		return;
	require(list.count == (size - 1) / sizeof *list.entry);
	for (size_t i = 1; i < list.count; i++)
		require(list.entry[i - 1] <= list.entry[i]);
	removals_free(&list);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t again[RENAMES_MAX];
	struct rename_note note;
	struct vt_rbuf r;
	struct vt_wbuf w;
	vt_rbuf_init(&r, data, size < RENAMES_MAX ? size : RENAMES_MAX);
	vt_wbuf_init(&w, again, sizeof again);
	while (renames_get(&note, &r) == 0)
		renames_put(&w, &note);
	require(!w.failed && (w.len == 0 || memcmp(again, data, w.len) == 0));
	decode_removals(data, size);
	return 0;
}
