// SPDX-License-Identifier: GPL-2.0-or-later
/* The errands by which the gate on one host uses a job's record and state on the other. */
#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <unistd.h>

#include "base/job/run.h"
#include "base/process/child.h"
#include "base/text/shell.h"
#include "cluster/errand/claim.h"
#include "commands/errands/internal.h"
#include "vm/job/record.h"

#define READ_MS 3000
#define CHANGE_MS 60000 /* the files of a backup may go with a record */

struct job_errand {
	const char *unit;
	const struct vt_unitconf
	    *conf; /* NULL: there is none, because a job's record outlasts its unit */
	const char *text;
	FILE *out;
};

typedef int work_fn(const struct job_errand *e);

/* The unit's disk or its mount may hang, and other errands must not wait for that. */
static enum exit_code in_child(struct errand_task *t, work_fn *work, int limit_ms)
{
	struct job_errand e = {.unit = t->request->unit, .text = t->request->text, .out = t->out};
	if (e.unit[0] && vt_unitconf_load(&t->conf, t->self->unit_dir, e.unit, NULL) == 0)
		e.conf = &t->conf;
	fflush(t->out);
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		int rc = work(&e);
		fflush(t->out);
		_exit(-rc);
	}
	int error = vt_child_finish(pid, limit_ms);
	if (error == 0)
		return EX_DONE;
	fprintf(t->out, "the record of its job cannot be used: %s\n", strerror(ABS(error)));
	return EX_FAILED;
}

static int show_record(const struct job_errand *e)
{
	struct job_record record;
	const char *files = VT_WORD("%s/data", e->conf ? e->conf->store : "");
	if (!job_record_find(&record, e->unit, e->conf ? files : NULL))
		return 0;
	g_autofree char *text = job_record_encode(&record);
	fputs(text, e->out);
	return 0;
}

/* Prints the unit's record, or nothing. */
enum exit_code errand_show_record(struct errand_task *t)
{
	return in_child(t, show_record, READ_MS);
}

static int keep_record(const struct job_errand *e)
{
	struct job_record record;
	if (!job_record_decode(&record, e->text) || !vt_job_has(record.job.kind, VT_JOB_OF_HOSTS))
		return -EINVAL;
	return job_record_write(&record, e->unit, NULL);
}

/* The text is the record of a job that each host keeps by itself. */
enum exit_code errand_keep_record(struct errand_task *t)
{
	return in_child(t, keep_record, CHANGE_MS);
}

static int drop_record(const struct job_errand *e)
{
	struct job_record record;
	if (!job_record_decode(&record, e->text) ||
	    (!e->conf && !vt_job_has(record.job.kind, VT_JOB_OF_HOSTS)))
		return -EINVAL;
	return job_record_remove(record.job.phase, e->unit, e->conf ? e->conf->directory : NULL);
}

/* The text is a record, which goes with all that belongs to it. */
enum exit_code errand_drop_record(struct errand_task *t)
{
	return in_child(t, drop_record, CHANGE_MS);
}

static int stay_off(const struct job_errand *e)
{
	char holder[CLAIM_NAME_MAX];
	struct job_record record;
	if (!e->conf || !job_record_read(&record, e->unit, VT_WORD("%s/data", e->conf->store)) ||
	    vt_job_has(record.job.kind, VT_JOB_OF_HOSTS) ||
	    claim_find(CLAIM_OF_COMMAND, e->unit, holder) != 0)
		return 0;
	if (vt_gate_decide(VT_JOB_STOP, record.job.phase, false) == VT_GATE_REPLACES)
		return job_record_remove(record.job.phase, e->unit, e->conf->directory);
	if (vt_job_is_old_mark(&record.job))
		return 0;
	record.starts = false;
	return job_record_write(&record, e->unit, e->conf->directory);
}

/* Keeps an interrupted job from starting the VM, because a person has stopped that. */
enum exit_code errand_stay_off(struct errand_task *t)
{
	vt_job_note_stop(t->request->unit);
	return in_child(t, stay_off, CHANGE_MS);
}

/* Prints when the unit's last job has begun on this host, and whether it still runs. */
enum exit_code errand_show_last_job(struct errand_task *t)
{
	const struct vt_job job = vt_job_last_run(t->request->unit).job;
	fprintf(t->out, "%" PRId64 " %d %s\n", job.began, job.runs, vt_jobs[job.kind].name);
	return EX_DONE;
}
