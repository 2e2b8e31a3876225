/* SPDX-License-Identifier: GPL-2.0-or-later */
/* In which ranges two files differ. Holes are not read, so big sparse images are quick. */
#ifndef VMTWIN_COMMANDS_FAILURE_DIFFER_H
#define VMTWIN_COMMANDS_FAILURE_DIFFER_H

#include <stdint.h>

#include "commands/job/work.h"

#define DIFFER_GRAIN \
	65536u /* ranges begin and end at multiples of this, or at the end of the file */

/* Called for each range, in order. */
typedef void (*differ_range_fn)(void *ctx, uint64_t offset, uint64_t length);

/*
 * Compares two descriptors of cb_open(). The shorter file counts as continued by zeroes. 0,
 * -ECANCELED if the work was stopped, or negative errno; *at is 0 or 1 for the file that could not
 * be read.
 */
int differ_files(const int fd[2], struct cw_work *work, differ_range_fn range, void *ctx, int *at);

#endif
