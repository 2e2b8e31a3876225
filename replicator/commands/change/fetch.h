/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copies a file that either host has. The other host's comes through a tunnel. */
#ifndef VMTWIN_COMMANDS_CHANGE_FETCH_H
#define VMTWIN_COMMANDS_CHANGE_FETCH_H

#include "commands/job/job.h"

struct fetch {
	const char *path;
	const char *host; /* that has the file */
	uint64_t bytes;
};

/*
 * Sets host and bytes. The host on which the command was typed is asked first. Returns an exit
 * code, and has printed the error.
 */
enum exit_code fetch_find(struct job *job, struct fetch *file);
/*
 * Writes the file to `to`, durably, and shows the progress. Returns 0, or a negative errno with the
 * reason in fail.
 */
int fetch_copy(struct job *job, const struct fetch *file, const char *to, struct vt_fail *fail);

#endif
