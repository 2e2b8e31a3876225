/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has a host of the pair, this one or the other, run one of the errands in commands/errands/. */
#ifndef VMTWIN_CLUSTER_ERRAND_ASK_H
#define VMTWIN_CLUSTER_ERRAND_ASK_H

#include "cluster/errand/group.h"

#define ERRAND_LIMIT_MS 120000	/* of one program that an errand runs */
#define ERRAND_ARRIVAL_MS 4000	/* of that of the errand "arrival" */
#define ERRAND_STOP_MS 20000	/* of "may-stop" for one unit */
#define ERRAND_STOP_ALL_MS 3000 /* and for all: a UPS may be running out */

struct errand {
	const char *host, *what, *unit; /* unit "": it is about the host */
	const char *file, *text;	/* as that errand needs them, or NULL */
	int patience_ms; /* for the host to take it on, and again for its reply; 0: the defaults */
	/* For errands in quick succession: corosync fills megabytes of buffers for each connection.
	 * It is joined if need be, and the caller leaves it. NULL: one for this errand alone. */
	struct errand_group *group;
};

/*
 * The errand's exit code, and what it has printed in *output, which is to be freed. Or negative
 * errno with fail, and *output is NULL: -ENOTCONN if it was not begun; else it may have been done.
 */
int errand_ask(const struct errand *errand, char **output, struct vt_fail *fail);

#endif
