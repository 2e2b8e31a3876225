// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Compares content, a range at a time. The first pass ignores writes in flight. Grains that differ
 * in it are compared again, one by one, while the source holds them: earlier writes are in the
 * stream before the question, and later ones wait. Only the second comparison counts.
 */
#include "mirror/path/changes/marks.h"
#include "mirror/path/heal/heal.h"
#include "mirror/path/verify/internal.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <xxhash.h>

static bool compare_batch(struct verify_job *job);
static bool recheck_grain(struct verify_job *job);
static bool compare_hole(struct verify_job *job);

static uint64_t all_grains(const struct verify_data *d)
{
	return (1ull << ((d->length + PATH_GRAIN - 1) / PATH_GRAIN)) - 1;
}

/* ---- which range ---- */

bool verify_data_take(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	struct verify *v = job->v;
	uint64_t length = 0;
	if (v->at == v->files_len) {
		job->next = NULL;
		return true;
	}
	struct store_inode *inode = v->files[v->at];
	int plan = batch_plan_next(inode, v->pos, UINT64_MAX, &length);
	if (path_is_shortage(plan))
		return false;
	if (plan <= PLAN_END) {
		struct verify_finding *f = NULL;
		if (plan < 0)
			f = verify_found(v, FINDING_UNREAD, verify_name(v, inode, ""));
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
	v->pos = (d->end + PATH_GRAIN - 1) & ~(uint64_t)(PATH_GRAIN - 1);
	job->next = plan == PLAN_HOLE ? compare_hole : compare_batch;
	return true;
}

/* The range is done up to `to`. Continues with the rest of a hole, or with another range. */
static void advance(struct verify_data *d, uint64_t to)
{
	d->job.v->done += to - d->offset;
	d->offset = to;
	verify_go_on(&d->job, d->offset < d->end ? compare_hole : verify_data_take);
}

static void hole_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_data *d = (struct verify_data *)job;
	uint64_t data = m->error ? d->offset : m->value & ~(uint64_t)(PATH_GRAIN - 1);
	if (data >= d->end) {
		advance(d, d->end);
		return;
	}
	if (data > d->offset) {
		job->v->done += data - d->offset;
		d->offset = data;
	}
	d->length = d->end - d->offset < PATH_BATCH ? d->end - d->offset : PATH_BATCH;
	verify_go_on(job, compare_batch);
}

static bool compare_hole(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	struct compare_msg question = {.value = d->end - d->offset};
	verify_ask(job, d->inode, d->offset, &question, COMPARE_HOLE, hole_answered);
	return job->busy;
}

/* ---- the first pass ---- */

static void on_batch_answered(struct verify_job *job, const struct compare_msg *m,
			      struct pool_buf *)
{
	struct verify_data *d = (struct verify_data *)job;
	verify_rest(job->v, d->began_ns);
	d->need = m->error ? all_grains(d) : m->value & all_grains(d);
	verify_go_on(job, recheck_grain);
}

static void on_batch_read(struct path_op *op, int res)
{
	struct verify_data *d = (struct verify_data *)verify_job_of(op);
	uint8_t hashes[PATH_BATCH_GRAINS * PATH_HASH_SIZE];
	uint32_t len = 0;
	if (res >= 0) {
		memset(op->buf->mem + res, 0, PATH_BATCH - (size_t)res);
		for (uint64_t at = 0; at < d->length; at += PATH_GRAIN, len += PATH_HASH_SIZE)
			batch_grain_hash(op->buf->mem + at, hashes + len);
	}
	verify_op_end(op);
	if (!verify_runs(&d->job))
		return;
	if (res < 0) { /* each grain is read again, to find the bad ones */
		d->need = all_grains(d);
		verify_go_on(&d->job, recheck_grain);
		return;
	}
	struct compare_msg question = {.rest = hashes, .rest_len = len};
	verify_ask(&d->job, d->inode, d->offset, &question, COMPARE_GRAINS, on_batch_answered);
}

static struct path_op *op_with_buffer(struct verify_data *d, uint64_t offset, uint64_t length)
{
	struct pool_buf *buf = pool_get(d->job.v->path->pool, false);
	if (!buf)
		return NULL;
	struct path_op *op = verify_op(&d->job, d->inode);
	if (!op) {
		pool_put(buf);
		return NULL;
	}
	op->buf = buf;
	op->offset = offset;
	op->length = length;
	return op;
}

static bool compare_batch(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	struct path_op *op = NULL;
	if (!verify_rests(job->v))
		op = op_with_buffer(d, d->offset, d->length);
	d->began_ns = vt_boottime_ns();
	if (op)
		local_read(op, on_batch_read);
	return op != NULL;
}

/* ---- again, at one point of the stream ---- */

static uint64_t grain_at(const struct verify_data *d)
{
	return d->offset + (uint64_t)__builtin_ctzll(d->need) * PATH_GRAIN;
}

static void forget_mine(struct verify_data *d)
{
	pool_put(d->mine);
	d->mine = NULL;
}

static void next_grain(struct verify_data *d)
{
	d->need &= d->need - 1;
	if (d->finding)
		verify_repair_done(d->job.v);
	d->finding = d->unread = NULL;
	forget_mine(d);
	verify_go_on(&d->job, recheck_grain);
}

static bool copy(struct verify_job *job);

static void copied(struct path_op *batch)
{
	struct verify_job *job = verify_job_of(batch);
	const struct data_path *path = batch->path;
	/* Without the link nothing may have been sent. */
	bool sent = path->connected && !path->broken;
	stream_note_times(batch->path, batch->inode);
	verify_op_end(batch);
	if (verify_runs(job)) /* it counts as repaired only if it is equal now */
		verify_go_on(job, sent ? recheck_grain : copy);
}

static bool copy(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	if (!path_window_room(job->v->path, PATH_WINDOW_KEEP))
		return false;
	struct path_op *op = verify_op(job, d->inode);
	if (!op)
		return false;
	job->v->repaired = true;
	batch_copy_grain(op, grain_at(d), copied);
	return true;
}

static bool next_range(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	d->need = 0;
	next_grain(d);
	return true;
}

/* The file cannot be repaired in place. The target sets it aside, and a resync copies it again. */
static void give_file_up(struct verify_data *d)
{
	struct verify *v = d->job.v;
	const struct verify_aside aside = {.inode = d->inode,
					   .name = "",
					   .finding = d->finding,
					   .then = next_range};
	if (v->at < v->files_len && v->files[v->at] == d->inode) {
		v->at++;
		v->pos = 0;
	}
	d->finding = NULL;
	verify_repair_done(v);
	verify_for_resync(&d->job, &aside);
}

/* If the target has no room for the replaced bytes, the copy on this host has to do. */
static void kept_there(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	job->v->kept_there += m->error == 0;
	verify_go_on(job, copy);
}

/* This host's disk may be the wrong one, so the target saves its own bytes too. */
static bool keep_there(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	uint8_t rest[VERIFY_REST_MAX];
	struct vt_wbuf w;
	vt_wbuf_init(&w, rest, sizeof rest);
	vt_put_str(&w, strrchr(job->v->keep_dir, '/') + 1);
	compare_put_repair(&w, &d->repair);
	vt_put_bytes(&w, d->theirs, d->repair.length);
	struct compare_msg question = {.value = d->finding->kept,
				       .rest = rest,
				       .rest_len = (uint32_t)w.len};
	verify_ask(job, d->inode, 0, &question, COMPARE_KEEP, kept_there);
	return job->busy;
}

static void kept(struct path_op *op, int res)
{
	struct verify_data *d = (struct verify_data *)verify_job_of(op);
	verify_op_end(op);
	if (!verify_runs(&d->job))
		return;
	if (res == 0) {
		d->job.v->kept++;
		verify_record_flaw(&d->job, keep_there);
		return;
	}
	d->finding->error = res;
	d->finding->kept = 0;
	give_file_up(d);
}

static void keep(struct verify_data *d, const uint8_t *theirs, const uint8_t *mine)
{
	struct verify *v = d->job.v;
	struct verify_finding *f = d->finding;
	uint32_t length = (uint32_t)(f->to - f->from), before = f->from % COMPARE_REPAIR_BLOCK;
	struct path_op *op = verify_op(&d->job, NULL);
	if (!op) {
		give_file_up(d);
		return;
	}
	uint32_t blocks = (before + length + COMPARE_REPAIR_BLOCK - 1) / COMPARE_REPAIR_BLOCK;
	uint32_t blocks_length = blocks * COMPARE_REPAIR_BLOCK;
	d->repair = (struct compare_repair){.offset = f->from,
					    .length = length,
					    .old_sum = XXH3_64bits(theirs, length),
					    .new_sum = XXH3_64bits(mine - before, blocks_length)};
	snprintf(d->repair.file, sizeof d->repair.file, "%s", f->name);
	memcpy(d->theirs, theirs, length);
	f->kept = ++v->asides;
	const struct verify_replaced what = {.dir = v->keep_dir,
					     .number = f->kept,
					     .bytes = d->theirs,
					     .repair = &d->repair};
	int rc = verify_save_range(op, &what, v->peer, kept);
	if (rc < 0)
		kept(op, rc);
}

/* Finds the range from the first to the last byte that differs. */
static void span(struct verify_data *d, const uint8_t *theirs, uint32_t *from, uint32_t *to)
{
	const uint8_t *mine = d->mine->mem;
	*from = 0;
	*to = PATH_GRAIN;
	while (*from < PATH_GRAIN && mine[*from] == theirs[*from])
		++*from;
	while (*to > *from && mine[*to - 1] == theirs[*to - 1])
		--*to;
}

static void differs(struct verify_data *d, const struct compare_msg *m)
{
	struct verify *v = d->job.v;
	uint32_t from = 0, to = PATH_GRAIN;
	bool readable = m->error == 0 && m->rest_len == PATH_GRAIN;
	/* Repaired or not, the next resync compares the grain. */
	changes_differ(v->path, d->inode, grain_at(d), PATH_GRAIN);
	if (readable)
		span(d, m->rest, &from, &to);
	struct verify_finding *f = verify_found(v, readable ? FINDING_CONTENT : FINDING_UNREADABLE,
						verify_name(v, d->inode, ""));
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
		keep(d, m->rest + from, d->mine->mem + from);
	else
		verify_record_flaw(&d->job, copy);
}

static void again_answered(struct verify_job *job, const struct compare_msg *m, struct pool_buf *)
{
	struct verify_data *d = (struct verify_data *)job;
	bool equal = m->error == 0 && m->value == 0;
	/* If a known difference is being repaired, compare again after that. */
	if (path_repairing(job->v->path)) {
		verify_go_on(job, recheck_grain);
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
		differs(d, m);
	}
}

static void healed(struct path_op *op, int res)
{
	struct verify_data *d = (struct verify_data *)verify_job_of(op);
	verify_op_end(op);
	if (!verify_runs(&d->job))
		return;
	d->unread->repaired = res >= 0;
	if (res >= 0)
		verify_go_on(&d->job, recheck_grain);
	else
		next_grain(d);
}

static bool heal(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	struct path_op *op = op_with_buffer(d, grain_at(d), PATH_GRAIN);
	if (op)
		heal_read(op, d->unread->error, healed);
	return op != NULL;
}

static void unreadable_here(struct verify_data *d, int res)
{
	struct verify *v = d->job.v;
	bool again = d->unread != NULL;
	if (!again)
		d->unread = verify_found(v, FINDING_UNREAD, verify_name(v, d->inode, ""));
	if (d->unread) {
		d->unread->from = grain_at(d);
		d->unread->to = grain_at(d) + PATH_GRAIN;
		d->unread->error = res;
		d->unread->repaired = false;
	}
	v->resync |= d->finding != NULL; /* whether that was repaired is not known */
	if (d->unread && !again && !v->resync && path_unreadable(res))
		verify_go_on(&d->job, heal);
	else
		next_grain(d);
}

/* op holds the range, so the question gets a fixed place in the stream. */
static void again_read(struct path_op *op, int res)
{
	struct verify_data *d = (struct verify_data *)verify_job_of(op);
	uint8_t hash[PATH_HASH_SIZE];
	if (verify_runs(&d->job) && res >= 0) {
		memset(op->buf->mem + res, 0, PATH_GRAIN - (size_t)res);
		batch_grain_hash(op->buf->mem, hash);
		forget_mine(d);
		d->mine = pool_ref(op->buf);
		struct compare_msg question = {.rest = hash, .rest_len = sizeof hash};
		verify_ask(&d->job, d->inode, op->offset, &question, COMPARE_BYTES, again_answered);
	}
	verify_op_end(op);
	if (!verify_runs(&d->job) || res >= 0)
		return;
	if (path_is_shortage(res)) { /* again at the next tick */
		d->job.busy = false;
		return;
	}
	unreadable_here(d, res);
}

static void again_start(struct path_op *op)
{
	struct verify_data *d = (struct verify_data *)verify_job_of(op);
	struct stat st;
	if (verify_runs(&d->job) && store_stat(op->inode, &st) == 0 && st.st_nlink > 0) {
		local_read(op, again_read);
		return;
	}
	verify_op_end(op);
	if (verify_runs(&d->job)) /* deleted */
		next_grain(d);
}

static bool recheck_grain(struct verify_job *job)
{
	struct verify_data *d = (struct verify_data *)job;
	if (!d->need) {
		advance(d, d->offset + d->length);
		return true;
	}
	struct path_op *op = op_with_buffer(d, grain_at(d), PATH_GRAIN);
	if (!op)
		return false;
	op->start = again_start;
	path_wait_range(op, path_key(d->inode), op->offset, op->length);
	return true;
}

void verify_data_end(struct verify_data *d)
{
	forget_mine(d);
	d->inode = NULL;
	d->finding = NULL;
}
