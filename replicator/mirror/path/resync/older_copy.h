/* SPDX-License-Identifier: GPL-2.0-or-later */
/* On the target of a resync: what is overwritten is kept before (store/undo.h). */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_OLDER_COPY_H
#define VMTWIN_MIRROR_PATH_RESYNC_OLDER_COPY_H

#include <stdbool.h>

struct path_op;
struct data_path;

/* From now on, in the older copy of this store. If that can't be, the stream is broken, and nothing
 * is overwritten. To be called right after data_path_start_target. */
void older_copy_begin(struct data_path *path, const char *store);
/* The older copy is not needed any more, or the data path is about to be closed. Fine without a
 * beginning. */
void older_copy_end(struct data_path *path);

/* op is about to change its range. True: it has to wait, and again(op, 0) is called when it
 * may, or with a negative errno if it must not. */
bool older_copy_saves(struct path_op *op, bool zeroes, void (*again)(struct path_op *op, int res));

#endif
