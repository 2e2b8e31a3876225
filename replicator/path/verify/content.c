// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Comparing content, a range at a time. A first look takes no heed of writes in flight. Grains that
 * differ then are looked at again, one by one, while the source holds them: what was written before
 * is in the stream before the question, and what comes later waits. Only that counts.
 */
#include "path/changes/marks.h"
#include "path/verify/internal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

static bool look(struct vy_job *job);
static bool look_again(struct vy_job *job);
static bool look_at_hole(struct vy_job *job);

static uint64_t all_grains(const struct vy_data *d)
{
	return (1ull << ((d->length + VD_GRAIN - 1) / VD_GRAIN)) - 1;
}

/* ---- which range ---- */

bool vy_data_take(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	struct vd_verify *v = job->v;
	uint64_t length = 0;
	if (v->at == v->files_len) {
		job->next = NULL;
		return true;
	}
	struct vs_inode *inode = v->files[v->at];
	int plan = vd_plan_next(inode, v->pos, UINT64_MAX, &length);
	if (vd_short(plan))
		return false;
	if (plan <= VD_PLAN_END) {
		struct vd_finding *f =
		    plan < 0 ? vy_found(v, VD_F_UNREAD, vy_name(v, inode, "")) : NULL;
		if (f)
			f->error = plan;
		v->at++;
		v->pos = 0;
		return true;
	}
	d->inode = inode;
	d->offset = v->pos;
	d->length = length;
	d->end = v->pos + length;
	v->pos = (d->end + VD_GRAIN - 1) & ~(uint64_t)(VD_GRAIN - 1);
	job->next = plan == VD_PLAN_HOLE ? look_at_hole : look;
	return true;
}

/* The range up to here is done: the rest of a hole, or another range. */
static void advance(struct vy_data *d, uint64_t to)
{
	d->job.v->done += to - d->offset;
	d->offset = to;
	vy_go_on(&d->job, d->offset < d->end ? look_at_hole : vy_data_take);
}

static void hole_answered(struct vy_job *job, const struct vy_msg *m, struct vp_buf *payload)
{
	struct vy_data *d = (struct vy_data *)job;
	uint64_t data = m->error ? d->offset : m->value & ~(uint64_t)(VD_GRAIN - 1);
	(void)payload;
	if (data >= d->end) {
		advance(d, d->end);
		return;
	}
	if (data > d->offset) {
		job->v->done += data - d->offset;
		d->offset = data;
	}
	d->length = d->end - d->offset < VD_BATCH ? d->end - d->offset : VD_BATCH;
	vy_go_on(job, look);
}

static bool look_at_hole(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	struct vy_msg question = {.value = d->end - d->offset};
	vy_ask(job, d->inode, d->offset, &question, VY_HOLE, hole_answered);
	return job->busy;
}

/* ---- the first look ---- */

static void look_answered(struct vy_job *job, const struct vy_msg *m, struct vp_buf *payload)
{
	struct vy_data *d = (struct vy_data *)job;
	(void)payload;
	vy_rest(job->v, d->began_ns);
	d->need = m->error ? all_grains(d) : m->value & all_grains(d);
	vy_go_on(job, look_again);
}

static void look_read(struct vd_op *op, int res)
{
	struct vy_data *d = (struct vy_data *)vy_job_of(op);
	uint8_t hashes[VD_BATCH_GRAINS * VD_HASH_SIZE];
	uint32_t len = 0;
	if (res >= 0) {
		memset(op->buf->mem + res, 0, VD_BATCH - (size_t)res);
		for (uint64_t at = 0; at < d->length; at += VD_GRAIN, len += VD_HASH_SIZE)
			vd_grain_hash(op->buf->mem + at, hashes + len);
	}
	vy_op_end(op);
	if (!vy_runs(&d->job))
		return;
	if (res < 0) { /* which of them? */
		d->need = all_grains(d);
		vy_go_on(&d->job, look_again);
		return;
	}
	struct vy_msg question = {.rest = hashes, .rest_len = len};
	vy_ask(&d->job, d->inode, d->offset, &question, VY_GRAINS, look_answered);
}

static struct vd_op *op_with_buffer(struct vy_data *d, uint64_t offset, uint64_t length)
{
	struct vp_buf *buf = vp_get(d->job.v->path->pool, false);
	struct vd_op *op = buf ? vy_op(&d->job, d->inode) : NULL;
	if (!op) {
		vp_put(buf);
		return NULL;
	}
	op->buf = buf;
	op->offset = offset;
	op->length = length;
	return op;
}

static bool look(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	struct vd_op *op = vy_rests(job->v) ? NULL : op_with_buffer(d, d->offset, d->length);
	d->began_ns = vt_boottime_ns();
	if (op)
		vd_rw_read(op, look_read);
	return op != NULL;
}

/* ---- again, at one point of the stream ---- */

static uint64_t grain_at(const struct vy_data *d)
{
	return d->offset + (uint64_t)__builtin_ctzll(d->need) * VD_GRAIN;
}

static void forget_mine(struct vy_data *d)
{
	vp_put(d->mine);
	d->mine = NULL;
}

static void next_grain(struct vy_data *d)
{
	d->need &= d->need - 1;
	if (d->finding)
		vy_repair_done(d->job.v);
	d->finding = NULL;
	forget_mine(d);
	vy_go_on(&d->job, look_again);
}

static bool copy(struct vy_job *job);

static void copied(struct vd_op *batch)
{
	struct vy_job *job = vy_job_of(batch);
	const struct vd_path *path = batch->path;
	/* Without the link nothing may have been sent. */
	bool sent = path->connected && !path->broken;
	vy_op_end(batch);
	if (vy_runs(job)) /* only if it is equal now, it is repaired */
		vy_go_on(job, sent ? look_again : copy);
}

static bool copy(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	struct vd_op *op =
	    vd_window_room(job->v->path, VD_WINDOW_KEEP) ? vy_op(job, d->inode) : NULL;
	if (!op)
		return false;
	job->v->repaired = true;
	vd_batch_copy_grain(op, grain_at(d), copied);
	return true;
}

static bool next_range(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	d->need = 0;
	next_grain(d);
	return true;
}

/* It can't be repaired in place: the target keeps the whole file, and a resync copies it anew. */
static void give_file_up(struct vy_data *d)
{
	struct vd_verify *v = d->job.v;
	const struct vy_aside aside = {.inode = d->inode,
				       .name = "",
				       .finding = d->finding,
				       .then = next_range};
	if (v->at < v->files_len && v->files[v->at] == d->inode) {
		v->at++;
		v->pos = 0;
	}
	d->finding = NULL;
	vy_repair_done(v);
	vy_for_resync(&d->job, &aside);
}

static void kept(struct vd_op *op, int res)
{
	struct vy_data *d = (struct vy_data *)vy_job_of(op);
	vy_op_end(op);
	if (!vy_runs(&d->job))
		return;
	if (res == 0) {
		vy_flawed(&d->job, copy);
		return;
	}
	d->finding->error = res;
	d->finding->kept = 0;
	give_file_up(d);
}

/* The bytes that are to be replaced lie in buf. */
static void keep(struct vy_data *d, struct vp_buf *buf, const uint8_t *bytes)
{
	struct vd_verify *v = d->job.v;
	struct vd_finding *f = d->finding;
	const struct vy_kept what = {.dir = v->keep_dir,
				     .number = v->kept + 1,
				     .bytes = bytes,
				     .len = (uint32_t)(f->to - f->from)};
	struct vd_op *op = vy_op(&d->job, NULL);
	if (!op) {
		give_file_up(d);
		return;
	}
	op->buf = vp_ref(buf);
	int rc = vy_keep(op, &what, kept, "offset %llu, length %u of %s, as %s had them",
			 (unsigned long long)f->from, what.len, f->name, v->peer);
	if (rc < 0)
		kept(op, rc);
	else
		f->kept = ++v->kept;
}

/* The first and the last byte that differ. */
static void span(struct vy_data *d, const uint8_t *theirs, uint32_t *from, uint32_t *to)
{
	const uint8_t *mine = d->mine->mem;
	*from = 0;
	*to = VD_GRAIN;
	while (*from < VD_GRAIN && mine[*from] == theirs[*from])
		++*from;
	while (*to > *from && mine[*to - 1] == theirs[*to - 1])
		--*to;
}

static void differs(struct vy_data *d, const struct vy_msg *m, struct vp_buf *payload)
{
	struct vd_verify *v = d->job.v;
	uint32_t from = 0, to = VD_GRAIN;
	bool readable = m->error == 0 && m->rest_len == VD_GRAIN;
	/* Repaired or not, the next resync looks at it. */
	vd_changes_differ(v->path, d->inode, grain_at(d), VD_GRAIN);
	if (readable)
		span(d, m->rest, &from, &to);
	struct vd_finding *f =
	    vy_found(v, readable ? VD_F_CONTENT : VD_F_UNREADABLE, vy_name(v, d->inode, ""));
	if (f) {
		f->from = grain_at(d) + from;
		f->to = grain_at(d) + to;
		f->error = m->error;
	}
	d->finding = f;
	v->repairing++;
	if (!f)
		give_file_up(d);
	else if (readable)
		keep(d, payload, m->rest + from);
	else
		vy_flawed(&d->job, copy);
}

static void again_answered(struct vy_job *job, const struct vy_msg *m, struct vp_buf *payload)
{
	struct vy_data *d = (struct vy_data *)job;
	bool equal = m->error == 0 && m->value == 0;
	if (vd_repairing(job->v->path)) { /* a difference that is known: after that */
		vy_go_on(job, look_again);
		return;
	}
	if (equal) {
		if (d->finding)
			d->finding->repaired = true;
		next_grain(d);
	} else if (d->finding) {
		d->finding->error = m->error ? m->error : -EIO;
		give_file_up(d);
	} else {
		differs(d, m, payload);
	}
}

/* The range is ours. */
static void again_read(struct vd_op *op, int res)
{
	struct vy_data *d = (struct vy_data *)vy_job_of(op);
	uint8_t hash[VD_HASH_SIZE];
	if (vy_runs(&d->job) && res >= 0) {
		memset(op->buf->mem + res, 0, VD_GRAIN - (size_t)res);
		vd_grain_hash(op->buf->mem, hash);
		forget_mine(d);
		d->mine = vp_ref(op->buf);
		struct vy_msg question = {.rest = hash, .rest_len = sizeof hash};
		vy_ask(&d->job, d->inode, op->offset, &question, VY_BYTES, again_answered);
	}
	vy_op_end(op);
	if (!vy_runs(&d->job) || res >= 0)
		return;
	if (vd_short(res)) { /* again at the next tick */
		d->job.busy = false;
		return;
	}
	struct vd_finding *f = vy_found(d->job.v, VD_F_UNREAD, vy_name(d->job.v, d->inode, ""));
	if (f) {
		f->from = grain_at(d);
		f->to = f->from + VD_GRAIN;
		f->error = res;
	}
	d->job.v->resync |= d->finding != NULL; /* whether that was repaired is not known */
	next_grain(d);
}

static void again_start(struct vd_op *op)
{
	struct vy_data *d = (struct vy_data *)vy_job_of(op);
	struct stat st;
	if (vy_runs(&d->job) && vs_stat(op->inode, &st) == 0 && st.st_nlink > 0) {
		vd_rw_read(op, again_read);
		return;
	}
	vy_op_end(op);
	if (vy_runs(&d->job)) /* deleted */
		next_grain(d);
}

static bool look_again(struct vy_job *job)
{
	struct vy_data *d = (struct vy_data *)job;
	if (!d->need) {
		advance(d, d->offset + d->length);
		return true;
	}
	struct vd_op *op = op_with_buffer(d, grain_at(d), VD_GRAIN);
	if (!op)
		return false;
	op->start = again_start;
	vd_wait_range(op, vd_key(d->inode), op->offset, op->length);
	return true;
}

void vy_data_end(struct vy_data *d)
{
	forget_mine(d);
	d->inode = NULL;
	d->finding = NULL;
}
