/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How far a resync is, how fast it goes, and when it will end. Only data counts: holes take no
 * time. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_PROGRESS_H
#define VMTWIN_MIRROR_PATH_RESYNC_PROGRESS_H

#include "base/data/rate.h"
#include "mirror/path/path.h"

struct speed {
	struct vt_rate rate;
	uint64_t began_ns, told_ns;
};

/* The copying begins: path->resync->total_bytes bytes are to be compared. */
void speed_begin(struct data_path *path, struct speed *speed);
/* So many bytes more have been compared, and copied where they differed. */
void speed_add(struct data_path *path, struct speed *speed, uint64_t bytes);
/* All of it is on the target and durable there. */
void speed_end(const struct data_path *path, const struct speed *speed);
/* Fills in bytes_per_s and left_s. speed NULL: no resync runs. */
void speed_tell(const struct speed *speed, struct path_progress *out);

#endif
