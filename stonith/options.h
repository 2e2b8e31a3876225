/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses the options of fence_vmtwin: lines of "name=value" on standard input, as fencers send them
 * (FenceAgentAPI of the fence-agents project), or the command line. Does no I/O.
 */
#ifndef VMTWIN_STONITH_OPTIONS_H
#define VMTWIN_STONITH_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/log.h"

#define FENCE_INPUT_MAX 65536 /* bytes of standard input */
#define FENCE_LINES_MAX 512
#define FENCE_LINE_MAX 4096 /* bytes of one line, without its end */
#define FENCE_NODE_MAX 255  /* bytes of a host's name */
#define FENCE_PATH_MAX 1023
#define FENCE_SECONDS_MAX 86400
/* The default of wait_timeout is longer than any configuration needs. It ends a forgotten agent. */
#define FENCE_WAIT_TIMEOUT_S 900

enum fence_action {
	FENCE_OFF,
	FENCE_REBOOT,
	FENCE_ON,
	FENCE_STATUS,
	FENCE_MONITOR,
	FENCE_LIST,
	FENCE_LIST_STATUS,
	FENCE_VALIDATE,
	FENCE_METADATA,
	FENCE_ACTIONS
};

struct fence_options {
	enum fence_action action;
	char plug[FENCE_NODE_MAX + 1]; /* the host to act on; "": none given */
	/* the host as a fencer names it; it is used when no plug is given */
	char nodename[FENCE_NODE_MAX + 1];
	/* the power device that the agent only delays (before.c); "": none */
	char before[FENCE_NODE_MAX + 1];
	unsigned delay_s;
	unsigned wait_timeout_s; /* 0: no limit */
	bool verbose, quiet, help, version;
	char debug_file[FENCE_PATH_MAX + 1];
	/* what was not understood on standard input, for a warning; "": nothing */
	char ignored[256];
};

/* Sets o to the agent's defaults. */
void fence_options_init(struct fence_options *o);
/*
 * Parses size bytes of standard input into o. Blank lines and lines starting with '#' are ignored,
 * and unknown names are listed in o->ignored. The last value of an option counts, and an empty one
 * means the default. Returns 0, or -EINVAL with fail filled for an invalid value, a NUL byte or too
 * much input.
 */
int fence_options_stdin(struct fence_options *o, const char *input, size_t size,
			struct vt_fail *fail);
/*
 * Parses the arguments after the program's name into o. Returns 0, or -EINVAL with fail filled for
 * an invalid value or an unknown option.
 */
int fence_options_argv(struct fence_options *o, int argc, const char *const *argv,
		       struct vt_fail *fail);
/* Returns the host to act on: plug, else nodename, else "". */
const char *fence_options_node(const struct fence_options *o);
/* Checks that a host is given if the action needs one. Returns 0, or -EINVAL with fail filled. */
int fence_options_check(const struct fence_options *o, struct vt_fail *fail);
/* Returns the action's name, such as "reboot". */
const char *fence_action_name(enum fence_action action);

#endif
