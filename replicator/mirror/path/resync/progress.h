/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Measures and logs a resync's progress, rate and remaining time. Holes do not count. */
#ifndef VMTWIN_MIRROR_PATH_RESYNC_PROGRESS_H
#define VMTWIN_MIRROR_PATH_RESYNC_PROGRESS_H

#include "base/data/rate.h"
#include "mirror/path/path.h"

struct speed {
	struct vt_rate rate;
	uint64_t began_ns, logged_ns;
};

/* Starts measuring when the copying begins, and logs path->resync->total_bytes. */
void speed_begin(struct data_path *path, struct speed *speed);
/*
 * Adds bytes that were compared, and copied where they differed. Logs the progress once a minute.
 */
void speed_add(struct data_path *path, struct speed *speed, uint64_t bytes);
/* Logs the duration and totals of a resync whose data is all durable on the target. */
void speed_end(const struct data_path *path, const struct speed *speed);
/*
 * Computes out->bytes_per_s and out->left_s (-1 if unknown); the byte counts and no_space must
 * already be set in *out. speed is NULL if no resync runs.
 */
void speed_estimate(const struct speed *speed, struct path_progress *out);

#endif
