/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides when a host that boots alone stops waiting for the other one. */
#ifndef VMTWIN_CLUSTER_MASTER_SURVIVOR_H
#define VMTWIN_CLUSTER_MASTER_SURVIVOR_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

struct master;

struct master_survivor {
	/* since when it waits for the other host; 0: it does not */
	uint64_t waits_ns;
	uint64_t quorate_ns;		/* since when it has quorum; 0: it has none */
	bool inspected, newest, struck; /* core/survivor.h */
	bool unmarked;
	qb_loop_timer_handle timer;
};

/* Starts the timer that decides whether this host stops waiting for the other after a boot. */
void master_survivor_start(struct master *m);
/* Removes the "started alone" mark when vmtwind exits in order, if this host has had quorum. */
void master_survivor_stop(struct master *m);
/* Returns the seconds until this host starts alone, or -1 if it is not going to. */
long master_survivor_left_s(const struct master *m);
/*
 * Runs as the helper --tell-newest. Returns its exit code: 0 if there are units and this host has
 * the newest copy of each, otherwise 1.
 */
int master_newest_helper_main(const char *unit_dir);

#endif
