/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status shows of the snapshot that `vmtwin snapshot` has made. Readiness finds it out. */
#ifndef VMTWIN_BASE_REPORT_SNAPSHOT_H
#define VMTWIN_BASE_REPORT_SNAPSHOT_H

#include <stdint.h>

#include "base/data/kv.h"

#define VT_SNAPSHOT_OLD_DAYS 3
#define VT_SNAPSHOT_TEXT 400

struct vt_snapshot {
	int64_t time;	 /* when it was made; 0: there is none to go back to */
	bool unfinished; /* one is half made or half deleted */
	uint64_t bytes;	 /* that the guest's writes since then take on each host */
};

/* Returns true if there is a snapshot, or a part of one. */
bool vt_snapshot_exists(const struct vt_snapshot *snapshot);
/* Returns true if the snapshot is VT_SNAPSHOT_OLD_DAYS old or more, and so probably forgotten. */
bool vt_snapshot_is_old(const struct vt_snapshot *snapshot, int64_t now);
/* Describes its age and size, and adds the command that deletes it if that is due. Returns out. */
const char *vt_snapshot_text(const struct vt_snapshot *snapshot, const char *unit, int64_t now,
			     char out[VT_SNAPSHOT_TEXT]);

/*
 * Adds the snapshot, if there is one, to kv as the keys ready-snapshot and ready-snapshot-bytes
 * (docs/internals/CONTROL.md).
 */
void vt_snapshot_put(const struct vt_snapshot *snapshot, struct vt_kv *kv);
/* Returns the snapshot in the keys PREFIXready-snapshot and so on, or all zeros without them. */
struct vt_snapshot vt_snapshot_take(const struct vt_kv *kv, const char *prefix);

#endif
