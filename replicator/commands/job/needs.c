// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/needs.h"

#include <libvirt/virterror.h>

#include "base/files/dir.h"
#include "base/version.h"
#include "commands/job/copies.h"
#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/job/phase.h"
#include "vm/running/connect.h"
#include "vm/running/only_copy.h"

static bool needs(const struct job *job, enum vt_job_need need)
{
	unsigned all = vt_jobs[job->kind].needs;
	/* Release 0.5.0 neither ends a record nor knows that a stop has overruled one. */
	if (gate_is_automatic())
		all |= VT_NEEDS_RELEASE;
	if (vt_phase_has(job_resumed_phase(job), VT_PHASE_ENDS_ALONE))
		all &= ~(unsigned)(VT_NEEDS_PEER | VT_NEEDS_NO_FORK);
	return (all & need) != 0;
}

enum exit_code needs_find_unit(struct job *job)
{
	const char *instead = vt_jobs[job->kind].instead;
	if (!needs(job, VT_NEEDS_VM)) {
		if (!job->unit[0] || vt_unitconf_load(&job->conf, VT_UNIT_DIR, job->unit, NULL) < 0)
			job->conf = (struct vt_unitconf){.drbd = false};
		return EX_DONE;
	}
	enum exit_code code = job_find_own_vm(job);
	if (code != EX_DONE)
		return code;
	if (needs(job, VT_NEEDS_MIRROR) && job->conf.drbd)
		return job_fail(job, "it is on DRBD, where this is not possible; %s",
				instead ? instead : "see " VT_MANUAL "reference/DRBD.md");
	if (needs(job, VT_NEEDS_RUNNING) && !job->vm.node[0])
		return job_fail(job, "the VM must run for this; run `%s`",
				VT_SHELL("vmtwin", "start", job->unit));
	return EX_DONE;
}

/* Status advises finishing a job as soon as a takeover has begun to start the VM. */
static enum exit_code need_running(struct job *job)
{
	if (strcmp(job->vm.pending, "Starting") != 0)
		return EX_DONE;
	return job_wait(job, job->unit, JOB_RUNS);
}

static enum exit_code need_peer(struct job *job)
{
	if (!job_other_node(job))
		return EX_DONE; /* the job finds that it has no unit */
	return job_need_online(job, job->other);
}

/* Release 0.5.0 would start a VM whose files a record says to be a mixture. */
static enum exit_code need_release(struct job *job)
{
	if ((job->verdict == VT_GATE_RESUMES && vt_job_is_old_mark(&job->earlier.job)) ||
	    job_try_peer(job, "record", job->unit) <= 0)
		return EX_DONE;
	return job_fail(job, "on %s: %s", job->other, g_strchomp(job->output));
}

static enum exit_code need_libvirt(struct job *job)
{
	job->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!job->conn)
		return job_fail(job, "libvirt does not answer: %s", virGetLastErrorMessage());
	return EX_DONE;
}

static enum exit_code need_all_files(struct job *job)
{
	struct vm_only_copy only;
	if (!vm_only_copy_query(job->conn, &job->conf, &only))
		return EX_DONE;
	job->awaits_status = true; /* which must not be green after this refusal */
	return job_fail(job, "%s",
			VT_ADVICE(.text = only.text, .command = only.command, .host = job->self));
}

static enum exit_code need_no_fork(struct job *job)
{
	struct copies copies;
	if (!job->conf.name[0] || job->conf.drbd)
		return EX_DONE;
	if (copies_read(job, &job->conf, &copies) != EX_DONE)
		return EX_FAILED;
	if (copies_newest(&copies) == CORE_NEWEST_FORK)
		return copies_refuse_fork(job);
	return EX_DONE;
}

static bool starts_after(const char *follower, const char *unit)
{
	struct vt_unitconf conf;
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, follower, NULL) < 0)
		return false;
	g_auto(GStrv) earlier = g_strsplit_set(conf.start_after, " \t,", -1);
	return g_strv_contains((const char *const *)earlier, unit);
}

char **needs_followers(const char *unit)
{
	g_autoptr(GStrvBuilder) followers = g_strv_builder_new();
	char **names = NULL;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count; i++)
		if (starts_after(names[i], unit))
			g_strv_builder_add(followers, names[i]);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return g_strv_builder_end(followers);
}

static enum exit_code need_no_follower(struct job *job)
{
	g_auto(GStrv) followers = needs_followers(job->unit);
	if (!followers[0])
		return EX_DONE;
	return job_fail(job,
			"%s starts after it; first take it out of that unit's start_after, as by "
			"`%s`",
			followers[0], VT_SHELL("vmtwin", "set", followers[0], "start_after="));
}

static enum exit_code need_no_users(struct job *job)
{
	if (!job->primary[0])
		return EX_DONE;
	return job_errand(job, ERRAND(job->primary, "users", job->unit));
}

static enum exit_code need_shutdown(struct job *job)
{
	if (job->force)
		return EX_DONE;
	return job_may_stop(job,
			    &(struct job_stop){job->unit, needs(job, VT_NEEDS_RESTART),
					       .has_force = strstr(job->cmd->options, "force")});
}

enum exit_code needs_check(struct job *job)
{
	static const struct {
		enum vt_job_need need;
		enum exit_code (*check)(struct job *job);
	} checks[] = {
	    {VT_NEEDS_RUNNING | VT_NEEDS_REST, need_running},
	    {VT_NEEDS_PEER, need_peer},
	    {VT_NEEDS_RELEASE, need_release},
	    {VT_NEEDS_LIBVIRT, need_libvirt},
	    {VT_NEEDS_ALL_FILES, need_all_files},
	    {VT_NEEDS_NO_FORK, need_no_fork},
	    {VT_NEEDS_NO_FOLLOWER, need_no_follower},
	    {VT_NEEDS_NO_USERS, need_no_users},
	    {VT_NEEDS_SHUTDOWN, need_shutdown},
	    {VT_NEEDS_RESTART, need_shutdown},
	};
	for (size_t i = 0; i < G_N_ELEMENTS(checks); i++)
		if (needs(job, checks[i].need) && checks[i].check(job) != EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}
