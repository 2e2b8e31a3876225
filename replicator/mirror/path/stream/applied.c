// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/stream/applied.h"

#include <assert.h>
#include <string.h>

void applied_reset(struct applied_window *w)
{
	memset(w, 0, sizeof *w);
	w->next = 1;
	/* No frame has come yet, so all slots are free. */
	for (uint32_t i = 0; i < APPLIED_SIZE; i++)
		w->done[i] = true;
}

enum applied_verdict applied_receive(struct applied_window *w, uint64_t seq, int32_t *result)
{
	uint32_t slot = (uint32_t)(seq % APPLIED_SIZE);
	if (seq == 0 || seq > w->next || w->next - seq > APPLIED_SIZE)
		return APPLIED_BROKEN;
	if (seq == w->next) {
		if (!w->done[slot])
			return APPLIED_BROKEN; /* the sender ran ahead of its window */
		w->done[slot] = false;
		w->next++;
		return APPLIED_NEW;
	}
	if (!w->done[slot])
		return APPLIED_PENDING;
	*result = w->result[slot];
	return APPLIED_DONE;
}

void applied_record(struct applied_window *w, uint64_t seq, int32_t result)
{
	uint32_t slot = (uint32_t)(seq % APPLIED_SIZE);
	assert(seq < w->next && w->next - seq <= APPLIED_SIZE && !w->done[slot]);
	w->done[slot] = true;
	w->result[slot] = result;
}
