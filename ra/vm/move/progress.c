// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/progress.h"

#include <stdbool.h>
#include <sys/param.h>

#define START_S 90	  /* libvirt's hooks, and QEMU itself */
#define START_S_PER_GIB 1 /* QEMU may clear all of the memory first, with one thread */
/* QEMU slows the guest down further after two passes that gain too little. */
#define PASSES 3

void vm_progress_begin(struct vm_progress *p, uint64_t memory_bytes, uint64_t now_ms)
{
	*p = (struct vm_progress){.start_s = START_S + START_S_PER_GIB * (memory_bytes >> 30),
				  .sent_ms = now_ms,
				  .min_left = UINT64_MAX};
}

/*
 * The number of rounds means nothing: QEMU 10 begins one every five seconds. The remaining memory
 * falls during each round, so it counts only at a round's start.
 */
static void take(struct vm_progress *p, const struct vm_figures *f, uint64_t now_ms)
{
	bool new_round = f->round != p->last.round,
	     less = new_round && f->left < p->min_left / 10 * 9;
	if (less) {
		p->min_left = f->left;
		p->max_left = 0;
	}
	if (less || f->throttle > p->last.throttle) {
		p->gain_ms = now_ms;
		p->gain_sent = f->sent;
	}
	p->max_left = MAX(p->max_left, f->left);
	if (f->sent != p->last.sent)
		p->sent_ms = now_ms;
	p->last = *f;
}

enum vm_course vm_progress_judge(struct vm_progress *p, const struct vm_figures *f, uint64_t now_ms)
{
	const uint64_t timeout_ms = VM_PROGRESS_TIMEOUT_S * 1000;
	if (f)
		take(p, f, now_ms);
	/*
	 * Count only up to the previous poll: QEMU may have been too busy to answer, and have just
	 * continued.
	 */
	uint64_t idle_ms = p->polled_ms - MIN(p->sent_ms, p->polled_ms);
	p->polled_ms = now_ms;
	if (p->last.sent == 0)
		return idle_ms > p->start_s * 1000 ? VM_NOT_BEGUN : VM_GOES_ON;
	if (idle_ms > timeout_ms)
		return VM_STALLS;
	bool in_vain = p->last.sent - p->gain_sent > PASSES * p->max_left;
	return in_vain && now_ms - p->gain_ms > timeout_ms ? VM_DIVERGES : VM_GOES_ON;
}
