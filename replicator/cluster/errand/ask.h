/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The client side of errands: asks a host of the pair, this one or the other, to run one of the
 * errands in commands/errands/.
 */
#ifndef VMTWIN_CLUSTER_ERRAND_ASK_H
#define VMTWIN_CLUSTER_ERRAND_ASK_H

#include "cluster/errand/group.h"

#define ERRAND_LIMIT_MS 120000 /* time limit of one program that an errand runs */
#define ERRAND_ARRIVAL_MS 4000 /* time limit of the program of the errand "arrival" */
#define ERRAND_STOP_MS 20000   /* time limit of the errand "may-stop" for one unit */
/* time limit of "may-stop" for all units: a UPS may be running out */
#define ERRAND_STOP_ALL_MS 3000

struct errand {
	const char *host, *what, *unit; /* unit is "" if the errand is about the host */
	const char *file, *text;	/* as that errand needs them, or NULL */
	/* How long to wait for the host to accept, and again for its reply; 0 for the defaults. */
	int timeout_ms;
	/*
	 * A connection to reuse for errands in quick succession, because corosync fills megabytes
	 * of buffers for each one. errand_ask() joins it if necessary, and the caller leaves it. If
	 * NULL, a connection is opened for this errand alone.
	 */
	struct errand_group *group;
};

/*
 * Runs the errand on its host and waits for the reply. Returns the errand's exit code, and stores
 * what it has printed in *output, which the caller frees. On failure, returns a negative errno,
 * fills in fail and sets *output to NULL. -ENOTCONN means that the errand was not started; after
 * any other error it may have run.
 */
int errand_ask(const struct errand *errand, char **output, struct vt_fail *fail);
/*
 * Runs the errand as errand_ask() does, and returns the same. Copies what the errand has printed,
 * or the reason why it could not be asked, to out[cap], and cuts off what does not fit.
 */
int errand_ask_into(const struct errand *errand, char *out, size_t cap);

#endif
