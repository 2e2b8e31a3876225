/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has a host of the pair, this one or the other, run one of the errands in daemon/errands/. */
#ifndef VMTWIN_ERRAND_ASK_H
#define VMTWIN_ERRAND_ASK_H

#include "base/log.h"

#define ERRAND_LIMIT_MS 120000 /* of one program that an errand runs */

struct errand {
	const char *host, *what, *unit; /* unit "": it is about the host */
	const char *file, *text;	/* as that errand needs them, or NULL */
	int patience_ms; /* for the host to take it on, and again for its reply; 0: the defaults */
};

/*
 * The errand's exit code, and what it has printed in *output, which is to be freed. Or negative
 * errno with fail, and *output is NULL: -ENOTCONN if it was not begun; else it may have been done.
 */
int errand_ask(const struct errand *errand, char **output, struct vt_fail *fail);

#endif
