/* SPDX-License-Identifier: GPL-2.0-or-later */
/* On the target of a resync: what is overwritten is kept before (store/old.h). */
#ifndef VMTWIN_PATH_RESYNC_OLDER_COPY_H
#define VMTWIN_PATH_RESYNC_OLDER_COPY_H

#include <stdbool.h>

struct vd_op;
struct vd_path;

/* From now on, in the older copy of this store. If that can't be, the stream is broken, and nothing
 * is overwritten. To be called right after vd_target_start. */
void vd_old_begin(struct vd_path *path, const char *store);
/* The older copy is not needed any more, or the data path is about to be closed. Fine without a
 * beginning. */
void vd_old_end(struct vd_path *path);

/* op is about to change its range. True: it has to wait, and again(op, 0) is called when it
 * may, or with a negative errno if it must not. */
bool vd_old_first(struct vd_op *op, bool zeroes, void (*again)(struct vd_op *op, int res));

#endif
