/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker's answer to `figures` (base/report/figures.h). No decision depends on any of it. */
#ifndef VMTWIN_MIRROR_WORKER_FIGURES_H
#define VMTWIN_MIRROR_WORKER_FIGURES_H

#include <stdbool.h>
#include <stdint.h>

struct worker;

struct worker_figures {
	uint64_t frozen_ns, frozen_since_ns; /* frozen_since_ns is 0 unless it is frozen */
	bool verifying;
	uint64_t verify_time, verify_found, pause_time, pause_ms;
	char loss[400]; /* what the last promotion has cost; "": not known */
};

/*
 * Updates the time spent frozen and the last verification's result. Call it after each step of the
 * core.
 */
void worker_figures_follow(struct worker *w, uint64_t now);
/* Sends the unit's counters as the reply to the `figures` request with this id. */
void worker_answer_figures(struct worker *w, uint32_t id);

#endif
