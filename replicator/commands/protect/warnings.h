/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Prints the warnings of vmtwin protect. Both hosts often give the same warning, and give it for
 * each VM, so each one is printed in full only once.
 */
#ifndef VMTWIN_COMMANDS_PROTECT_WARNINGS_H
#define VMTWIN_COMMANDS_PROTECT_WARNINGS_H

#include <stdio.h>

#include "base/text/advice.h"

#define PROTECT_WARNINGS_MAX 32 /* further ones are not remembered, and so printed each time */

struct protect_warning {
	char pattern[VT_ADVICE_MAX]; /* its text without the VM's name */
};

/* The warnings that were printed so far. Initialise it to zero. */
struct protect_warnings {
	unsigned count;
	struct protect_warning printed[PROTECT_WARNINGS_MAX];
};

/*
 * Prints the warning `text` of `host` about `vm` to `out`, and remembers it. If it was printed
 * before, for any host or VM, only its first clause is printed, followed by "(as above)".
 */
void protect_warn(struct protect_warnings *all, FILE *out, const char *host, const char *vm,
		  const char *text);

#endif
