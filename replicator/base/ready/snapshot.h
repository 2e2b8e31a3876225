/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status shows of the snapshots that `vmtwin snapshot` has made. Readiness finds it out. */
#ifndef VMTWIN_BASE_READY_SNAPSHOT_H
#define VMTWIN_BASE_READY_SNAPSHOT_H

#include <stdint.h>

#include "base/data/kv.h"

#define VT_SNAPSHOTS_MAX 8   /* of one VM; all of them must fit into a host's status */
#define VT_SNAPSHOT_NAME 32  /* bytes */
#define VT_SNAPSHOT_NOTE 120 /* bytes */
#define VT_SNAPSHOT_UNNAMED "unnamed"
#define VT_SNAPSHOT_OLD_DAYS 3
#define VT_SNAPSHOT_TEXT 560

struct vt_snapshot {
	char name[VT_SNAPSHOT_NAME + 1], note[VT_SNAPSHOT_NOTE + 1];
	int64_t time;	/* when it was made; 0: it is half made or half deleted */
	uint64_t bytes; /* that the guest's writes until the next snapshot take on each host */
};

/* A VM's line of snapshots. */
struct vt_snapshots {
	unsigned count;
	/* The oldest is first. Release 0.5.0 may add one beyond the limit. */
	struct vt_snapshot item[VT_SNAPSHOTS_MAX + 1];
	unsigned libvirts; /* the number of libvirt's own snapshots */
};

/* Returns true if a snapshot may have this name. */
bool vt_snapshot_name_ok(const char *name);
/* Returns true if the snapshot is VT_SNAPSHOT_OLD_DAYS old or more, and so probably forgotten. */
bool vt_snapshot_is_old(const struct vt_snapshot *snapshot, int64_t now);
/* Returns the snapshot with this name, or NULL. */
const struct vt_snapshot *vt_snapshots_find(const struct vt_snapshots *line, const char *name);
/* Returns the time of the oldest whole snapshot, or 0, and the bytes of all. */
struct vt_snapshot vt_snapshots_sum(const struct vt_snapshots *line);
/* Returns true if a and b are equal, ignoring the sizes. */
bool vt_snapshots_same(const struct vt_snapshots *a, const struct vt_snapshots *b);

/*
 * Each of these writes to out, and returns that. `snapshot` is one of the line's. The only snapshot
 * of a VM is not called by its name, unless a person has given it one.
 */

/* "snapshot", or "snapshot NAME". */
const char *vt_snapshot_title(const struct vt_snapshots *line, const struct vt_snapshot *snapshot,
			      char out[VT_SNAPSHOT_TEXT]);
/* The command that deletes it. */
const char *vt_snapshot_deletion(const struct vt_snapshots *line,
				 const struct vt_snapshot *snapshot, const char *unit,
				 char out[VT_SNAPSHOT_TEXT]);
/* Its age, size and note, and the command that deletes it if that is due. */
const char *vt_snapshot_text(const struct vt_snapshots *line, const struct vt_snapshot *snapshot,
			     const char *unit, int64_t now, char out[VT_SNAPSHOT_TEXT]);
/* The names from the line's item `first` on, with commas between them. */
const char *vt_snapshots_names(const struct vt_snapshots *line, unsigned first,
			       char out[VT_SNAPSHOT_TEXT]);

/* Adds the line's sum to kv, as the keys ready-snapshot and so on (docs/internals/CONTROL.md). */
void vt_snapshots_put_sum(const struct vt_snapshots *line, struct vt_kv *kv);
/* Adds each snapshot. If kv would grow beyond `limit` bytes, it leaves out the notes, or all. */
void vt_snapshots_put_each(const struct vt_snapshots *line, struct vt_kv *kv, size_t limit);
/* Reads the keys PREFIXready-snapshot and so on. A sum alone counts as one unnamed snapshot. */
void vt_snapshots_take(struct vt_snapshots *line, const struct vt_kv *kv, const char *prefix);

#endif
