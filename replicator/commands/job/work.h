/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Work of a command that reads much: progress on a terminal, an end by Ctrl-C, and guests' disk
 * accesses before its own. */
#ifndef VMTWIN_COMMANDS_JOB_WORK_H
#define VMTWIN_COMMANDS_JOB_WORK_H

#include <stdbool.h>
#include <stdint.h>

struct cw_work {
	const char *what; /* "comparing": begins the line of progress */
	uint64_t total;	  /* bytes to be read, roughly */
	uint64_t done;
	uint64_t began_ns, shown_ns;
	bool terminal, visible;
};

/* From here on SIGINT, SIGTERM and SIGHUP only end the work, see cw_stopped(). */
void cw_begin(struct cw_work *work, const char *what, uint64_t total);
/* So many bytes more were read. */
void cw_add(struct cw_work *work, uint64_t bytes);
/* Removes the line of progress: something else is about to be printed, or the work is done. */
void cw_clear(struct cw_work *work);
/* True after one of those signals. */
bool cw_stopped(void);

#endif
