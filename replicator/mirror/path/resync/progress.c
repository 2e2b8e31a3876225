// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/path/resync/progress.h"

#include <stdio.h>

#include "mirror/path/resync/internal.h"

#define LOG_INTERVAL_NS 60000000000u /* between two lines in the log */

#define MIB(bytes) ((double)(bytes) / (1 << 20))

void speed_begin(struct data_path *path, struct speed *speed)
{
	*speed = (struct speed){.began_ns = vt_boottime_ns()};
	speed->logged_ns = speed->began_ns;
	vt_rate_note(&speed->rate, speed->began_ns, 0);
	vt_log(VT_INFO, path->unit, "resynchronisation: %.1f MiB are to be compared",
	       MIB(path->resync->total_bytes));
}

void speed_add(struct data_path *path, struct speed *speed, uint64_t bytes)
{
	struct path_progress p = {};
	char eta[40] = "";
	uint64_t now = vt_boottime_ns();
	path->resync->done_bytes += bytes;
	vt_rate_note(&speed->rate, now, path->resync->done_bytes);
	if (now - speed->logged_ns < LOG_INTERVAL_NS)
		return;
	speed->logged_ns = now;
	resync_progress(path, &p);
	if (p.left_s >= 0)
		snprintf(eta, sizeof eta, ", ETA %ld s", p.left_s);
	vt_log(VT_INFO, path->unit,
	       "resynchronisation: %.1f of %.1f MiB compared, %.1f MiB sent, %.1f MiB/s%s",
	       MIB(p.done_bytes), MIB(p.total_bytes), MIB(p.sent_bytes), MIB(p.bytes_per_s), eta);
}

void speed_end(const struct data_path *path, const struct speed *speed)
{
	vt_log(VT_INFO, path->unit,
	       "resynchronisation: complete after %.1f s, %.1f MiB compared, %.1f MiB sent",
	       (double)(vt_boottime_ns() - speed->began_ns) / 1e9, MIB(path->resync->done_bytes),
	       MIB(path->resync->sent_bytes));
}

void speed_estimate(const struct speed *speed, struct path_progress *out)
{
	uint64_t now = vt_boottime_ns(), done = out->done_bytes;
	out->left_s = -1;
	if (!speed || speed->began_ns == 0)
		return;
	out->bytes_per_s = vt_rate_per_s(&speed->rate, now);
	if (out->no_space) /* the remaining time depends on the operator */
		return;
	out->left_s = vt_rate_left_s(&speed->rate, now,
				     out->total_bytes > done ? out->total_bytes - done : 0);
}

void resync_progress(const struct data_path *path, struct path_progress *out)
{
	const struct resync *resync = path->resync;
	out->total_bytes = resync->total_bytes;
	out->done_bytes = resync->done_bytes;
	out->sent_bytes = resync->sent_bytes;
	out->no_space = stream_lacks_space(path);
	out->unread = resync->repairs.unread_text;
	speed_estimate(resync->source ? &resync->source->speed : NULL, out);
}
