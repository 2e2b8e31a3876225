// SPDX-License-Identifier: GPL-2.0-or-later
/* Starts a verification, schedules its jobs, and ends it. The guest's I/O has priority. */
#include "mirror/path/verify/internal.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define TICK_NS 100000000u
#define REST 3u /* a pause is so many times as long as the work before it */
/* The longest pause. On a busy disk, the work took long because of other users. */
#define REST_MAX_NS 100000000u
#define ACTIVE_NS 50000000u /* a guest that did something so long ago is active */
#define ANSWER_S 120u	    /* for one question */
#define GENTLE_REST 9u

/* ---- operations and questions ---- */

struct path_op *verify_op(struct verify_job *job, struct store_inode *inode)
{
	struct path_op *op = path_op_get(job->v->path);
	if (!op)
		return NULL;
	if (inode)
		op->inode = store_ref(inode);
	op->ctx = job;
	job->v->ops++;
	job->busy = true;
	return op;
}

void verify_op_end(struct path_op *op)
{
	verify_job_of(op)->v->ops--;
	path_release_range(op);
	path_op_free(op);
}

static void step(struct verify *v);

void verify_go_on(struct verify_job *job, verify_next next)
{
	job->busy = false;
	job->next = next;
	step(job->v);
}

void verify_ask(struct verify_job *job, const struct store_inode *file, uint64_t offset,
		const struct compare_msg *question, enum compare_kind kind,
		verify_answered answered)
{
	struct verify *v = job->v;
	struct compare_msg m = *question;
	uint8_t payload[COMPARE_HEAD + VERIFY_REST_MAX];
	struct vt_wbuf w;
	job->busy = v->path->connected; /* else this step is done once more */
	if (!job->busy)
		return;
	m.token = ++v->last_token;
	vt_wbuf_init(&w, payload, sizeof payload);
	compare_put_head(&w, &m);
	vt_put_bytes(&w, m.rest, m.rest_len);
	assert(!w.failed);
	struct frame_header h = {.type = FRAME_CHECK,
				 .flags = (uint8_t)kind,
				 .length = (uint32_t)w.len,
				 .file = file->id,
				 .offset = offset};
	job->token = m.token;
	job->question = h;
	job->asked_ns = vt_boottime_ns();
	job->answered = answered;
	link_send(v->path->link, &h, payload);
}

static struct verify_job *job_at(struct verify *v, unsigned i)
{
	return i == 0 ? &v->names.job : &v->data[i - 1].job;
}

/* An answer of an earlier run may still come. */
static bool is_answer(const struct verify_job *job, const struct frame_header *h,
		      const struct compare_msg *m)
{
	const struct frame_header *q = &job->question;
	return job->token != 0 && job->token == m->token && q->flags == h->flags &&
	       q->file == h->file && q->offset == h->offset;
}

/*
 * Returns true if the target was short of resources. That says nothing about its copy, so the job's
 * step is repeated.
 */
static bool is_short(struct verify_job *job, int error)
{
	uint64_t now = vt_boottime_ns();
	if (!path_is_shortage(error) && error != -EAGAIN) {
		job->short_ns = 0;
		return false;
	}
	if (job->short_ns == 0)
		job->short_ns = now;
	job->busy = false;
	if (now - job->short_ns > ANSWER_S * 1000000000ull)
		verify_end(job->v, VERIFY_ENDED,
			   "%s has lacked time, memory or open files for %u s: %s", job->v->peer,
			   ANSWER_S, strerror(-error));
	return true;
}

static void answer(struct verify *v, const struct frame_header *h, struct pool_buf *payload)
{
	struct compare_msg m;
	if (compare_get(&m, payload ? payload->data : NULL, h->length) < 0) {
		verify_end(v, VERIFY_ENDED, "%s sent an answer that is not understood", v->peer);
		return;
	}
	for (unsigned i = 0; i <= VERIFY_JOBS; i++) {
		struct verify_job *job = job_at(v, i);
		if (!is_answer(job, h, &m))
			continue;
		job->token = 0;
		job->asked_again = false;
		if (!is_short(job, m.error))
			job->answered(job, &m, payload);
		return;
	}
}

void verify_frame(struct verify *v, struct data_path *path, const struct frame_header *h,
		  struct pool_buf *payload)
{
	if (h->type == FRAME_CHECK) {
		verify_asked(path, h, payload);
		return;
	}
	if (v && v->state == VERIFY_RUNS && v->gen == path->gen && !path->broken)
		answer(v, h, payload);
	pool_put(payload);
}

void verify_on_link_down(struct verify *v)
{
	for (unsigned i = 0; v && i <= VERIFY_JOBS; i++) {
		struct verify_job *job = job_at(v, i);
		if (job->token)
			job->busy = false;
		job->token = 0;
		job->asked_again = false;
	}
}

/* ---- whose turn it is ---- */

static uint64_t guests(const struct data_path *path)
{
	return path->writes + path->reads + path->flushes;
}

/* The run pauses during a repair, because it would find a range that is known to differ. */
static bool may_go_on(const struct verify *v)
{
	const struct data_path *path = v->path;
	return v->state == VERIFY_RUNS && v->gen == path->gen && path->connected && !path->broken &&
	       !path_repairing(path);
}

static bool is_active(struct verify *v, uint64_t now)
{
	if (guests(v->path) != v->guests || v->path->guest_count > 0) {
		v->guests = guests(v->path);
		v->guests_ns = now;
	}
	return v->config.gentle || now - v->guests_ns < ACTIVE_NS;
}

void verify_rest(struct verify *v, uint64_t began_ns)
{
	uint64_t now = vt_boottime_ns(),
		 rest_ns = (now - began_ns) * (v->config.gentle ? GENTLE_REST : REST);
	uint64_t max_rest_ns = REST_MAX_NS * (v->config.gentle ? GENTLE_REST : 1);
	if (is_active(v, now))
		v->rest_ns = now + (rest_ns < max_rest_ns ? rest_ns : max_rest_ns);
}

bool verify_rests(const struct verify *v)
{
	return vt_boottime_ns() < v->rest_ns;
}

/* Beside an active guest only one job takes further ranges; the others end what they have. */
static bool has_turn(struct verify *v, unsigned i, uint64_t now)
{
	const struct verify_job *job = job_at(v, i);
	return !job->busy && job->next &&
	       (i <= 1 || job->next != verify_data_take || !is_active(v, now));
}

static bool is_done(struct verify *v, const struct verify_job *job)
{
	bool none_left = job->next == verify_data_take && v->at == v->files_len;
	return !job->busy && (!job->next || none_left);
}

bool verify_content_done(struct verify *v)
{
	for (unsigned i = 0; i < VERIFY_JOBS; i++)
		if (!is_done(v, &v->data[i].job))
			return false;
	return true;
}

static uint64_t next_step_ns(const struct verify *v, bool more, uint64_t now)
{
	if (more)
		return now;
	if (v->rest_ns > now && v->rest_ns - now < TICK_NS)
		return v->rest_ns;
	return now + TICK_NS;
}

static void step(struct verify *v)
{
	if (v->stepping || v->state != VERIFY_RUNS)
		return;
	v->stepping = true;
	uint64_t now = vt_boottime_ns(), until = now + PATH_PIECE_NS;
	bool more = true;
	while (more && now < until) {
		more = false;
		for (unsigned i = 0; i <= VERIFY_JOBS && may_go_on(v); i++)
			if (has_turn(v, i, now) && job_at(v, i)->next(job_at(v, i)))
				more = true;
		now = vt_boottime_ns();
	}
	v->stepping = false;
	if (v->state == VERIFY_RUNS && is_done(v, &v->names.job) && verify_content_done(v))
		verify_end(v, VERIFY_DONE, "%s", "");
	if (v->state == VERIFY_RUNS)
		ring_timer_arm(v->path->ring, &v->timer, next_step_ns(v, more, now));
	path_pump(v->path);
}

/*
 * The target drops a question that arrives before its own stream has resumed. So a question is
 * asked once more before the run ends.
 */
static bool is_silent(struct verify_job *job, uint64_t now)
{
	if (!job->token || now - job->asked_ns <= ANSWER_S * 1000000000ull)
		return false;
	if (job->asked_again)
		return true;
	job->asked_again = true;
	job->token = 0;
	job->busy = false;
	return false;
}

static void tick(struct ring_timer *t)
{
	struct verify *v = (struct verify *)((char *)t - offsetof(struct verify, timer));
	uint64_t now = vt_boottime_ns();
	if (v->gen != v->path->gen) {
		verify_end(v, VERIFY_ENDED, "the connection to %s ended, or the VM was moved",
			   v->peer);
		return;
	}
	for (unsigned i = 0; i <= VERIFY_JOBS; i++)
		if (is_silent(job_at(v, i), now)) {
			verify_end(v, VERIFY_ENDED, "%s did not answer for %u s; check its disk",
				   v->peer, 2 * ANSWER_S);
			return;
		}
	if (v->config.silence_ns && now - v->polled_ns > v->config.silence_ns)
		verify_end(v, VERIFY_ENDED, "%s", "the command that started it is gone");
	else
		step(v);
}

/* ---- findings ---- */

struct verify_finding *verify_found(struct verify *v, enum verify_what what, char *name)
{
	if (!name || v->findings_len == VERIFY_FINDINGS_MAX) {
		v->more++;
		free(name);
		return NULL;
	}
	struct verify_finding *f = &v->findings[v->findings_len++];
	*f = (struct verify_finding){.what = what, .name = name};
	return f;
}

char *verify_name(struct verify *v, struct store_inode *inode, const char *last)
{
	char link[STORE_PROC_PATH], at[PATH_MAX], *name;
	size_t top = strlen(v->path->data_dir);
	ssize_t n = readlink(store_proc_path(inode, link), at, sizeof at - 1);
	at[n > 0 ? n : 0] = 0;
	const char *below = strncmp(at, v->path->data_dir, top) == 0 ? at + top : at;
	while (*below == '/')
		below++;
	if (asprintf(&name, "%s%s%s", below, *below && *last ? "/" : "", last) < 0)
		return NULL;
	return name;
}

/* ---- begin and end ---- */

void verify_end(struct verify *v, enum verify_state state, const char *fmt, ...)
{
	va_list ap;
	if (v->state != VERIFY_RUNS)
		return;
	v->state = state;
	va_start(ap, fmt);
	vsnprintf(v->text, sizeof v->text, fmt, ap);
	va_end(ap);
	ring_timer_cancel(v->path->ring, &v->timer);
	verify_repair_end(v);
	verify_names_end(v);
	for (unsigned i = 0; i < VERIFY_JOBS; i++)
		verify_data_end(&v->data[i]);
	for (uint32_t i = 0; i < v->files_len; i++) {
		if (!v->files[i])
			continue;
		stream_note_gone(v->path, v->files[i]);
		store_unkeep(v->files[i]);
	}
	free(v->files);
	v->files = NULL;
	v->files_len = 0;
}

static int may_start(const struct verify *v, const struct data_path *path,
		     const struct verify_config *config, struct vt_fail *fail)
{
	if (v && v->state == VERIFY_RUNS)
		return vt_fail(fail, -EALREADY,
			       "another `vmtwin verify` is already comparing this unit; wait until "
			       "it ends");
	if (v && v->ops > 0)
		return vt_fail(fail, -EBUSY,
			       "the previous comparison is still ending; try again in a few "
			       "seconds");
	if (path->role != STREAM_SOURCE || path->policy != PATH_PAIR || !path->connected ||
	    path->broken || path_resyncing(path))
		return vt_fail(fail, -ENOTCONN,
			       "%s is not connected or has no complete copy; wait until `vmtwin "
			       "status` shows it green, then try again",
			       config->peer);
	return 0;
}

int verify_start(struct verify **out, struct data_path *path, const struct verify_config *config,
		 struct vt_fail *fail)
{
	int rc = may_start(*out, path, config, fail);
	if (rc < 0)
		return rc;
	/* The last run has left a flaw, and could not begin the resync. */
	bool flawed = verify_flawed(*out);
	verify_free(*out);
	struct verify *v = calloc(1, sizeof *v);
	*out = v;
	if (v)
		v->findings = calloc(VERIFY_FINDINGS_MAX, sizeof *v->findings);
	if (!v || !v->findings) {
		verify_free(v);
		*out = NULL;
		return vt_fail(fail, -ENOMEM, "out of memory");
	}
	v->path = path;
	v->gen = path->gen;
	v->config = *config;
	v->flawed = v->resync = flawed;
	snprintf(v->keep_dir, sizeof v->keep_dir, "%s", config->keep_dir);
	snprintf(v->peer, sizeof v->peer, "%s", config->peer);
	v->state = VERIFY_RUNS;
	v->timer.fire = tick;
	v->polled_ns = v->last_token = vt_boottime_ns(); /* above those of earlier runs */
	for (unsigned i = 0; i <= VERIFY_JOBS; i++)
		job_at(v, i)->v = v;
	v->names.job.next = verify_names_begin;
	ring_timer_arm(path->ring, &v->timer, v->polled_ns);
	return 0;
}

void verify_stop(struct verify *v, const char *why)
{
	if (v)
		verify_end(v, VERIFY_ENDED, "%s", why);
}

void verify_free(struct verify *v)
{
	if (!v)
		return;
	while (v->findings_len > 0)
		free(v->findings[--v->findings_len].name);
	free(v->findings);
	free(v);
}

void verify_poll(struct verify *v, struct verify_status *out)
{
	*out = (struct verify_status){.text = "", .keep_dir = "", .aside_dir = ""};
	if (!v)
		return;
	v->polled_ns = vt_boottime_ns();
	*out = (struct verify_status){.state = v->state,
				      .text = v->text,
				      .keep_dir = v->kept ? v->keep_dir : "",
				      .aside_dir = v->set_aside ? v->keep_dir : "",
				      .kept_on_both = v->kept && v->kept_there == v->kept,
				      .flawed = v->flawed,
				      .resyncs = v->resyncs,
				      .total_bytes = v->total,
				      .done_bytes = v->done,
				      .names = v->names_seen,
				      .findings = v->findings_len,
				      .more = v->more};
}

bool verify_flawed(const struct verify *v)
{
	return v && v->flawed && v->gen == v->path->gen;
}

bool verify_differs(const struct verify *v)
{
	return v && (v->resync || v->repairing > 0) && v->gen == v->path->gen;
}

const struct verify_finding *verify_finding(const struct verify *v, uint32_t i)
{
	return &v->findings[i];
}
