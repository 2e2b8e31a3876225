// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/snapshot.h"

#include <stdio.h>

#include "base/text/advice.h"
#include "base/report/progress.h"
#include "base/text/shell.h"

#define DAY_S 86400

bool vt_snapshot_exists(const struct vt_snapshot *snapshot)
{
	return snapshot->time != 0 || snapshot->unfinished;
}

bool vt_snapshot_is_old(const struct vt_snapshot *snapshot, int64_t now)
{
	return snapshot->time != 0 && now - snapshot->time >= VT_SNAPSHOT_OLD_DAYS * DAY_S;
}

const char *vt_snapshot_text(const struct vt_snapshot *snapshot, const char *unit, int64_t now,
			     char out[VT_SNAPSHOT_TEXT])
{
	char when[VT_PAST_TEXT], size[VT_SIZE_TEXT];
	const char *remedy = VT_SHELL("vmtwin", "snapshot", unit, "--delete");
	vt_past_text(snapshot->time, now, when);
	vt_size_text(snapshot->bytes, size);
	if (snapshot->time == 0)
		vt_message(out, VT_SNAPSHOT_TEXT,
			   "half made or half deleted, %s; unless a command is still at it, run "
			   "`%s`",
			   size, remedy);
	else if (vt_snapshot_is_old(snapshot, now))
		vt_message(out, VT_SNAPSHOT_TEXT,
			   "OLD, made %s, %s; it grows on both hosts until you run `%s`", when,
			   size, remedy);
	else
		vt_message(out, VT_SNAPSHOT_TEXT, "made %s, %s", when, size);
	return out;
}

void vt_snapshot_put(const struct vt_snapshot *snapshot, struct vt_kv *kv)
{
	if (!vt_snapshot_exists(snapshot))
		return;
	vt_kv_add(kv, "ready-snapshot", "%lld", (long long)snapshot->time);
	vt_kv_add(kv, "ready-snapshot-bytes", "%llu", (unsigned long long)snapshot->bytes);
}

struct vt_snapshot vt_snapshot_take(const struct vt_kv *kv, const char *prefix)
{
	long time = vt_kv_long(kv, VT_WORD("%sready-snapshot", prefix), -1);
	long bytes = vt_kv_long(kv, VT_WORD("%sready-snapshot-bytes", prefix), 0);
	if (time < 0 || bytes < 0)
		return (struct vt_snapshot){.time = 0};
	return (
	    struct vt_snapshot){.time = time, .unfinished = time == 0, .bytes = (uint64_t)bytes};
}
