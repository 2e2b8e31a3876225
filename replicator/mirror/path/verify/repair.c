// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What follows from a finding. The target records that its copy is flawed. Content is repaired in
 * place (content.c), and once that is durable the target takes the record back. All else is
 * left to a resync, which begins when the run ends; what that would delete or overwrite is set
 * aside on the target before.
 */
#include "mirror/path/verify/internal.h"

#include <errno.h>
#include <string.h>

#define QUIET_NS 60000000000u

static void ask_state(struct verify_job *job, enum compare_state state, verify_answered answered)
{
	struct compare_msg question = {.value = state};
	verify_ask(job, store_root(job->v->path->store), 0, &question, COMPARE_STATE, answered);
}

/* ---- the copy is flawed ---- */

static void flaw_answered(struct verify_job *job, const struct compare_msg *m,
			  struct pool_buf *payload)
{
	(void)m, (void)payload;
	job->v->flaw_recorded = true;
	verify_go_on(job, job->then);
}

static bool report_flaw(struct verify_job *job)
{
	struct verify *v = job->v;
	if (v->flaw_recorded) {
		job->next = job->then;
		return true;
	}
	v->flawed = true;
	ask_state(job, COMPARE_FLAWED, flaw_answered);
	return job->busy;
}

void verify_record_flaw(struct verify_job *job, verify_next then)
{
	job->then = then;
	verify_go_on(job, report_flaw);
}

/* ---- left to a resync ---- */

static void aside_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_finding *f = job->aside.finding;
	bool gone = m->error == -ENOENT || m->error == -ESTALE;
	job->v->set_aside |= m->error == 0;
	job->v->unkept |= m->error && !gone;
	if (f && m->error == 0)
		f->aside = (uint32_t)m->value;
	else if (f && !gone)
		f->error = m->error;
	verify_go_on(job, job->aside.then);
}

static bool ask_aside(struct verify_job *job)
{
	struct verify *v = job->v;
	uint8_t bytes[2 * (METAOP_NAME_MAX + 3)];
	struct vt_wbuf w;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_str(&w, strrchr(v->keep_dir, '/') + 1);
	vt_put_str(&w, job->aside.name);
	v->asides++;
	struct compare_msg question = {.value = v->asides,
				       .rest = bytes,
				       .rest_len = (uint32_t)w.len};
	verify_ask(job, job->aside.inode, 0, &question, COMPARE_ASIDE, aside_answered);
	return job->busy;
}

void verify_for_resync(struct verify_job *job, const struct verify_aside *aside)
{
	job->v->resync = true;
	job->aside = *aside;
	verify_record_flaw(job, aside->inode ? ask_aside : aside->then);
}

void verify_repair_end(struct verify *v)
{
	bool whole = !v->resync && !v->flawed && !v->repaired && v->repairing == 0;
	/* If the stream has ended, a resync follows in any case. */
	v->resyncs = !whole && (!v->unkept || v->gen != v->path->gen);
	if (v->resyncs && v->gen == v->path->gen)
		path_break_stream(v->path,
				  "the copy on %s differs, and a resynchronisation is to repair it",
				  v->peer);
}

/* ---- repaired in place ---- */

static void flush_acked(struct path_op *op)
{
	struct verify_job *job = verify_job_of(op);
	int res = op->peer_res;
	bool lost = path_is_lost(op);
	verify_op_end(op);
	if (!verify_runs(job))
		return;
	job->v->repairing--;
	job->v->repaired |= lost || res < 0;
	if (!lost && res < 0)
		verify_end(job->v, VERIFY_ENDED, "%s cannot make the repaired data durable: %s",
			   job->v->peer, strerror(-res));
	else
		verify_go_on(job, job->next);
}

static bool flush_there(struct verify_job *job)
{
	if (!path_window_room(job->v->path, PATH_WINDOW_KEEP))
		return false;
	struct path_op *op = verify_op(job, NULL);
	if (!op)
		return false;
	op->frame = FRAME_FLUSH;
	op->on_ack = flush_acked;
	stream_emit(op);
	if (op->seq) {
		job->v->repaired = false;
		job->v->repairing++;
		return true;
	}
	verify_op_end(op);
	job->busy = false;
	return false;
}

static void whole_answered(struct verify_job *job, const struct compare_msg *m,
			   struct pool_buf *payload)
{
	(void)m, (void)payload;
	/* Another finding may have been reported after the question was sent. */
	job->v->flawed = job->v->repairing > 0 || job->v->resync;
	verify_go_on(job, job->next);
}

/*
 * What was repaired counts when it is durable. Where one range differs, the next ones often do. So
 * the target's record is taken back only at the end, or when nothing was found for a while.
 */
static bool settle(struct verify_job *job)
{
	struct verify *v = job->v;
	if (v->repairing > 0 || (!v->repaired && (v->resync || !v->flawed))) {
		job->next = NULL;
		return true;
	}
	if (!verify_content_done(v) && vt_boottime_ns() - v->repaired_ns < QUIET_NS)
		return false;
	if (v->repaired)
		return flush_there(job);
	v->flaw_recorded = false;
	ask_state(job, COMPARE_REPAIRED, whole_answered);
	return job->busy;
}

void verify_repair_done(struct verify *v)
{
	v->repairing--;
	v->repaired_ns = vt_boottime_ns();
	v->names.job.next = settle; /* the names are done before any content */
}
