// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/figures.h"

#include <sys/statvfs.h>
#include <time.h>

#include "base/report/figures.h"
#include "mirror/worker/verify.h"

#define NS_PER_US 1000

/* Records a verification's result. One that was stopped counts only if it has found something. */
static void follow_verify(struct worker *w)
{
	struct verify_status status;
	verify_poll(w->verify, &status);
	uint64_t found = status.findings + status.more;
	w->figures.verifying = status.state == VERIFY_RUNS;
	if (w->figures.verifying || (status.state != VERIFY_DONE && found == 0))
		return;
	w->figures.verify_time = (uint64_t)time(NULL);
	w->figures.verify_found = found;
}

void worker_figures_follow(struct worker *w, uint64_t now)
{
	struct worker_figures *f = &w->figures;
	if (f->frozen_since_ns)
		f->frozen_ns += now - f->frozen_since_ns;
	f->frozen_since_ns = worker_is_frozen(w) ? now : 0;
	if (f->verifying)
		follow_verify(w);
}

void worker_answer_figures(struct worker *w, uint32_t id)
{
	struct path_progress p;
	struct statvfs fs = {};
	data_path_progress(w->path, &p);
	fstatvfs(w->meta.fd[w->meta.current], &fs);
	const uint64_t value[VT_FIGURES] = {
	    [VT_READS] = p.reads,
	    [VT_READ_BYTES] = p.sums.read_bytes,
	    [VT_READ_US] = p.sums.read_ns / NS_PER_US,
	    [VT_WRITES] = p.writes,
	    [VT_WRITE_BYTES] = p.sums.write_bytes,
	    [VT_WRITE_US] = p.sums.write_ns / NS_PER_US,
	    [VT_FLUSHES] = p.flushes,
	    [VT_FLUSH_US] = p.sums.flush_ns / NS_PER_US,
	    [VT_FROZEN_MS] = w->figures.frozen_ns / VT_NS_PER_MS,
	    [VT_FREE_BYTES] = (uint64_t)fs.f_bavail * fs.f_frsize,
	    [VT_SIZE_BYTES] = (uint64_t)fs.f_blocks * fs.f_frsize,
	    [VT_FORK] = worker_knows_fork(w),
	    [VT_VERIFY_TIME] = w->figures.verify_time,
	    [VT_VERIFY_FOUND] = w->figures.verify_found,
	    [VT_PAUSE_TIME] = w->figures.pause_time,
	    [VT_PAUSE_MS] = w->figures.pause_ms,
	    [VT_DISK_REQUESTS] = p.sums.disk_requests,
	    [VT_DISK_BUSY_US] = p.sums.disk_busy_ns / NS_PER_US,
	    [VT_EARLY_FLUSHES] = p.sums.early_flushes,
	};
	struct vt_kv *kv = worker_begin_reply(w, id, 0);
	for (unsigned i = 0; i < VT_FIGURES; i++)
		vt_kv_add(kv, vt_figure_name[i], "%llu", (unsigned long long)value[i]);
	vt_kv_add(kv, "loss", "%s", w->figures.loss);
	worker_send_reply(w);
}
