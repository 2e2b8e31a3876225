/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How far a resync is, how fast it goes, and when it will end. Only data counts: holes take no
 * time. */
#ifndef VMTWIN_PATH_RESYNC_PROGRESS_H
#define VMTWIN_PATH_RESYNC_PROGRESS_H

#include "base/rate.h"
#include "path/path.h"

struct vd_speed {
	struct vt_rate rate;
	uint64_t began_ns, told_ns;
};

/* The copying begins: path->resync->total_bytes bytes are to be compared. */
void vd_speed_begin(struct vd_path *path, struct vd_speed *speed);
/* So many bytes more have been compared, and copied where they differed. */
void vd_speed_add(struct vd_path *path, struct vd_speed *speed, uint64_t bytes);
/* All of it is on the target and durable there. */
void vd_speed_end(const struct vd_path *path, const struct vd_speed *speed);
/* Fills in bytes_per_s and left_s. speed NULL: no resync runs. */
void vd_speed_tell(const struct vd_speed *speed, struct vd_progress *out);

#endif
