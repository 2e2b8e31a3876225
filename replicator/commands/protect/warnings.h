/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Both hosts often warn of the same, and of each VM. A warning is spelled out only once. Pure. */
#ifndef VMTWIN_COMMANDS_PROTECT_WARNINGS_H
#define VMTWIN_COMMANDS_PROTECT_WARNINGS_H

#include <stdio.h>

#include "base/text/advice.h"

#define PROTECT_WARNINGS_MAX 32 /* further ones are not remembered, and so printed each time */

struct protect_warning {
	char pattern[VT_ADVICE_MAX]; /* its text without the VM's name */
};

/* All zero at first. */
struct protect_warnings {
	unsigned count;
	struct protect_warning said[PROTECT_WARNINGS_MAX];
};

void protect_warn(struct protect_warnings *all, FILE *out, const char *host, const char *vm,
		  const char *text);

#endif
