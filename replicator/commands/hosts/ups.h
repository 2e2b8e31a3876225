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
	const char *program; /* NULL: no daemon that may cut the power runs here */
	char flag[PATH_MAX]; /* "": its configuration names none */
	const char *content;
	int hook_ms; /* that its hook takes at the end */
};

void ups_find(struct ups *ups);
/* The daemon removes the flag when it starts again. 0, or negative errno. */
int ups_set_flag(const struct ups *ups, struct vt_fail *fail);

#endif
