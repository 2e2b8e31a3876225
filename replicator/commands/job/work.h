/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Support for commands that read much data: a progress line on a terminal, a clean stop on Ctrl-C,
 * and an I/O priority below that of the guests.
 */
#ifndef VMTWIN_COMMANDS_JOB_WORK_H
#define VMTWIN_COMMANDS_JOB_WORK_H

#include <stdbool.h>
#include <stdint.h>

struct work {
	const char *what; /* "comparing": begins the line of progress */
	uint64_t total;	  /* bytes to be read, roughly */
	uint64_t done;
	uint64_t began_ns, shown_ns;
	bool terminal, visible;
};

/*
 * Starts work on about `total` bytes, and gives the process the idle I/O priority. From now on
 * SIGINT, SIGTERM and SIGHUP do not end the process, but make work_stopped() return true.
 */
void work_begin(struct work *work, const char *what, uint64_t total);
/* Counts `bytes` more as read, and updates the progress line if standard error is a terminal. */
void work_add(struct work *work, uint64_t bytes);
/* Erases the progress line. Call it before printing anything else, and when the work is done. */
void work_clear(struct work *work);
/* Returns true if SIGINT, SIGTERM or SIGHUP has arrived since the first work_begin(). */
bool work_stopped(void);

#endif
