// SPDX-License-Identifier: GPL-2.0-or-later
/* Restores a backup as a new VM. commands/protect/birth.h has the course of that job. */
#include <string.h>

#include "base/marks/task.h"
#include "commands/backups/restore/restore.h"
#include "commands/job/ask.h"

static bool means(const struct birth *b, const struct job_record *earlier)
{
	return restore_is_same(b->ctx, &earlier->backup);
}

static enum exit_code ask(const struct birth *b)
{
	const struct restore *r = b->ctx;
	if (r->as)
		return EX_DONE;
	b->job->confirmed = true;
	if (!r->yes)
		job_print(b->job,
			  "this pair has no such unit. %s will be started here with its old UUID "
			  "and MAC addresses, so the original must not run anywhere",
			  r->backup->source);
	return ask_confirmation(b->name, r->yes);
}

static enum exit_code choose(struct birth *b)
{
	struct restore *r = b->ctx;
	if (job_is_relayed())
		return job_fail(b->job, "type a new VM's restore on %s", b->job->self);
	if (b->original.name[0] && strcmp(r->from, b->original.directory) == 0)
		return job_fail(b->job, "%s is no backup, because its VM may write to it", r->from);
	if (restore_choose(r) != EX_DONE || ask(b) != EX_DONE)
		return EX_FAILED;
	return EX_DONE;
}

static enum exit_code fetch(struct birth *b)
{
	struct restore *r = b->ctx;
	struct restore_files files = {.directory = b->conf.directory,
				      .new_vm = true,
				      .copy = r->as};
	snprintf(files.domain, sizeof files.domain, "%s",
		 b->original.name[0] ? b->original.domain : r->unit);
	r->task = vt_task_begin(r->unit, VT_TASK_RESTORE);
	return restore_fetch(r, &b->conf, VT_RESTORE_NEW_FETCHING, &files, b->work,
			     b->conf.directory);
}

static enum exit_code finish(struct birth *b)
{
	const struct restore *r = b->ctx;
	const char *settings = VT_WORD("%s/" BIRTH_OLD_SETTINGS, b->conf.directory);
	job_record_discard(b->conf.directory); /* of release 0.5.0 */
	vt_task_note_restored(b->name, r->backup->source);
	job_print(b->job, "is restored from %s", r->backup->source);
	if (b->p->settings)
		job_print(b->job,
			  "has its old settings, apart from those that name a host, a network or "
			  "another VM; all of them are in %s",
			  settings);
	else if (b->has_old_settings)
		job_print(b->job,
			  "its old settings are in %s; `vmtwin set` takes them, or says why not",
			  settings);
	if (r->as)
		job_print(b->job,
			  "is off, because its guest has the IP addresses of %s. To start it: %s",
			  r->unit, VT_SHELL("vmtwin", "start", b->name));
	return EX_DONE;
}

enum exit_code restore_new_vm(const struct vt_call *call, struct restore *r, struct protect *p)
{
	static const struct birth_kind kind = {.job = VT_JOB_RESTORE_NEW,
					       .protecting = VT_RESTORE_NEW_PROTECTING,
					       .rename = "choose another name with --as",
					       .means = means,
					       .choose = choose,
					       .make = fetch,
					       .finish = finish};
	struct birth b = {.kind = &kind,
			  .ctx = r,
			  .p = p,
			  .name = r->as ? r->as : r->unit,
			  .directory = r->directory,
			  .after = r->unit,
			  .starts = !r->as};
	return birth_run(&b, call);
}
