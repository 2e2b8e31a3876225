/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The UPS of this host. At the very end of a shutdown, NUT and apcupsd tell it to cut the power, so
 * that the host starts again when power returns. They do so only if their daemon has left a flag,
 * which it does not when the shutdown was begun on the other host.
 */
#ifndef VMTWIN_COMMANDS_HOSTS_UPS_H
#define VMTWIN_COMMANDS_HOSTS_UPS_H

#include <limits.h>
#include <stdbool.h>

#include "base/log.h"

struct ups {
	const char *program; /* "NUT" or "apcupsd"; NULL if no daemon here may cut the power */
	char flag[PATH_MAX]; /* the flag file's path, or "" if the configuration names none */
	const char *content; /* what the flag file must contain */
	int hook_ms;	     /* how long the daemon's hook takes at the end of a shutdown */
};

/* Fills `ups` for the UPS daemon that runs here. Sets ups->program to NULL if there is none. */
void ups_find(struct ups *ups);
/*
 * Creates the flag file, so that the UPS cuts the power after the shutdown. The daemon removes the
 * file when it starts again. Returns 0, also if it exists, or a negative errno with `fail` set.
 */
int ups_set_flag(const struct ups *ups, struct vt_fail *fail);

#endif
