/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the ranges in which two files differ. Holes are not read, so sparse images are quick. */
#ifndef VMTWIN_COMMANDS_FAILURE_DIFFER_H
#define VMTWIN_COMMANDS_FAILURE_DIFFER_H

#include <stdint.h>

#include "commands/job/work.h"

/* Ranges begin and end at multiples of this, or at the end of the file. */
#define DIFFER_GRAIN 65536u

/* Is called for each differing range, in order. The offset and the length are in bytes. */
typedef void (*differ_range_fn)(void *ctx, uint64_t offset, uint64_t length);

/*
 * Compares two files that beneath_open() has opened, and calls `range` for each range that differs.
 * The shorter file counts as padded with zeroes. Returns 0 whether or not they differ, -ECANCELED
 * if the work was stopped, or another negative errno; *at is then the index (0 or 1) of the file
 * that could not be read.
 */
int differ_files(const int fd[2], struct work *work, differ_range_fn range, void *ctx, int *at);

#endif
