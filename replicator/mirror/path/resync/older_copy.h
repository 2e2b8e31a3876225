/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps the older copy on a resync's target: saves data before it is overwritten (store/undo.h). */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_OLDER_COPY_H
#define VMTWIN_MIRROR_PATH_RESYNC_OLDER_COPY_H

#include <stdbool.h>

struct path_op;
struct data_path;

/*
 * Starts saving overwritten data in the older copy of the store directory `store`. If that fails,
 * the stream is broken and nothing is overwritten. Call it right after data_path_start_target.
 */
void older_copy_begin(struct data_path *path, const char *store);
/*
 * Stops saving overwritten data. Call it when the older copy is no longer needed, and before
 * closing the data path. Does nothing without older_copy_begin.
 */
void older_copy_end(struct data_path *path);

/*
 * Saves op's range in the older copy before op changes it. Returns false if nothing needs saving.
 * Returns true if op must wait for again(op, res), possibly called before this returns; res is 0,
 * or a negative errno if op must not proceed.
 */
bool older_copy_saves(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res));

#endif
