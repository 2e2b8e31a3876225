// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin standby and unstandby: Pacemaker's standby, but only if no VM stays off because of it. */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/dir.h"
#include "base/paths.h"
#include "base/os/spawn.h"
#include "base/conf/unitfile.h"
#include "jobs/jobs.h"

#define BOOT_MS (10 * 60 * 1000)

struct mover {
	char to[VT_HOST_NAME_MAX + 1];
	bool awaited;
	bool ahead; /* it moves before the standby begins, so that a failure leaves it running */
	bool wish;  /* Pacemaker moves it, and has to know of --restart */
};

struct standby {
	struct job job; /* its subject is the host */
	bool dry_run, live, restart;
	char **hosts; /* NULL ends them */
	int count;
	char **units;
	struct mover *mover; /* for each of them */
};

static int set_standby(struct job *job, const char *lifetime, const char *how)
{
	int code = job_run(job, JOB_CALL_MS,
			   ARGV(CRM_ATTRIBUTE, "--node", job->subject, "--name", "standby",
				"--lifetime", lifetime, how));
	job->changed = true;
	return code;
}

static int need_place(struct job *job, const struct vt_unitconf *conf,
		      const struct pacemaker_resource *vm)
{
	const char *other = vt_unitconf_peer(conf, job->subject);
	const struct pacemaker_node *node = job_node(job, other);
	if (!node || !node->online || node->standby || node->maintenance)
		return job_fail(job,
				"%s has no other place: %s is offline, or in standby or "
				"maintenance itself",
				conf->name, other);
	if (!vm->managed)
		return job_fail(job, "the cluster does not manage %s at present; see `pcs status`",
				conf->name);
	if (conf->manual_failover)
		return job_fail(job, "%s has failover = manual; first run `vmtwin move %s`",
				conf->name, conf->name);
	return conf->drbd ? EX_DONE : job_need_spare(job, conf->name, other);
}

static int choose_way(struct standby *s, const struct vt_unitconf *conf, struct mover *m)
{
	struct job *job = &s->job;
	char why[SV_LIVE_TEXT] = "it is on DRBD", prefer[VT_HOST_NAME_MAX + 1];
	const char *other = vt_unitconf_peer(conf, job->subject);
	bool can = !conf->drbd && job_moves_live(conf->name, why) != SV_LIVE_NO;
	if (s->live && !can)
		return job_fail(job, "%s cannot move live: %s", conf->name, why);
	vt_unitfile_value(VT_UNIT_DIR, conf->name, "prefer", prefer, sizeof prefer);
	/* Else it would come back at once. */
	m->ahead = can && strcmp(prefer, job->subject) != 0;
	if (s->live && !m->ahead)
		return job_fail(
		    job,
		    "%s prefers this host, so only Pacemaker can move it, and that shuts it "
		    "down if the live move fails; leave out --live, or run `vmtwin set %s "
		    "prefer=none`",
		    conf->name, conf->name);
	snprintf(m->to, sizeof m->to, "%s", other);
	m->wish = can && !m->ahead && s->restart;
	if (can && !s->restart)
		job_say(job, "%s moves to %s, live", conf->name, other);
	else
		job_say(job, "%s moves to %s, by a shutdown and a start%s%s", conf->name, other,
			why[0] ? ": " : "", why);
	return EX_DONE;
}

static int move_ahead(struct standby *s)
{
	struct job *job = &s->job;
	const char *way = s->live ? "--live" : s->restart ? "--restart" : NULL;
	for (int i = 0; i < s->count; i++) {
		const char *unit = s->units[i];
		if (s->mover[i].wish &&
		    job_relay(job, job->subject,
			      ARGV("live", "restart", unit, job->subject, "-")) != 0)
			return EX_FAILED;
		if (s->mover[i].ahead &&
		    vt_run_along((char *const *)ARGV(VMTWIN, "move", unit, s->mover[i].to, way)) !=
			EX_DONE)
			return vt_command_error(job->cmd, EX_FAILED,
						"%s is not in standby, because %s has not moved",
						job->subject, unit);
	}
	job_look(job);
	return EX_DONE;
}

/* Finds the VMs that have to run elsewhere afterwards. After an interrupted run, these are also the
 * ones that are on their way. */
static int find_movers(struct standby *s, bool begun)
{
	struct job *job = &s->job;
	struct vt_unitconf conf;
	struct vt_fail fail = {0};
	for (int i = 0; i < s->count; i++) {
		if (vt_unitconf_load(&conf, VT_UNIT_DIR, s->units[i], &fail) < 0)
			return job_fail(job, "%s", fail.text);
		const struct pacemaker_resource *vm = vm_find(job->view, conf.name, conf.domain);
		if (!begun && job_is_moving(conf.name))
			return job_fail(job,
					"%s is moving; wait for that, or run `vmtwin move %s "
					"--cancel`",
					conf.name, conf.name);
		if (!vm || vm->disabled || (!begun && strcmp(vm->node, job->subject) != 0))
			continue;
		int code = begun ? EX_DONE : need_place(job, &conf, vm);
		if (code == EX_DONE && !begun)
			code = choose_way(s, &conf, &s->mover[i]);
		if (code != EX_DONE)
			return code;
		s->mover[i].awaited = !conf.drbd;
	}
	return EX_DONE;
}

static const char *still_there(const struct job *job)
{
	for (unsigned i = 0; i < job->view->resources; i++)
		if (strcmp(job->view->resource[i].node, job->subject) == 0)
			return job->view->resource[i].id;
	return NULL;
}

static int wait_until_empty(struct job *job)
{
	uint64_t end_ns = vt_boottime_in_ms(JOB_GUEST_MS);
	for (unsigned looks = 0; still_there(job) && vt_boottime_ns() < end_ns; looks++) {
		for (unsigned i = 0; looks == JOB_SLOW_LOOKS && i < job->view->resources; i++) {
			const struct pacemaker_resource *r = &job->view->resource[i];
			if (r->kind == PACEMAKER_VM && strcmp(r->node, job->subject) == 0)
				job_tell_slow(r->id, r->node);
		}
		poll(NULL, 0, JOB_LOOK_MS);
		job_look(job);
	}
	const char *left = still_there(job);
	return left ? job_fail(job, "%s does not stop there; see `pcs status`", left) : EX_DONE;
}

static int enter(struct standby *s, const struct pacemaker_node *node)
{
	struct job *job = &s->job;
	int code = find_movers(s, node->standby);
	if (code == EX_DONE && s->dry_run)
		puts("nothing was changed (--dry-run)");
	if (code != EX_DONE || s->dry_run)
		return code;
	if (move_ahead(s) != EX_DONE)
		return EX_FAILED;
	code = set_standby(job, "forever", "--update=on");
	if (code == EX_DONE)
		code = wait_until_empty(job);
	for (int i = 0; i < s->count && code == EX_DONE; i++)
		if (s->mover[i].awaited)
			code = job_wait(job, s->units[i], JOB_RUNS);
	if (code == EX_DONE)
		job_say(job,
			"is in standby, and may be rebooted or switched off. The VMs have one copy "
			"until you run `vmtwin unstandby %s`",
			job->subject);
	else if (job->changed)
		job_say(job, "is in standby; to take that back, run `vmtwin unstandby %s`",
			job->subject);
	return code;
}

/* The cluster is to mirror it to this host. */
static bool comes_back(const struct job *job, const char *unit)
{
	struct vt_unitconf conf;
	bool disabled = false;
	return vt_unitconf_load(&conf, VT_UNIT_DIR, unit, NULL) == 0 &&
	       vt_unitconf_slot(&conf, job->subject) >= 0 && job_has_mirror(job, unit, &disabled) &&
	       !disabled;
}

/* `vmtwin shutdown` sets a standby that ends with the host's next start. */
static int end_standby(struct standby *s)
{
	struct job *job = &s->job;
	int code = EX_DONE;
	for (char **host = s->hosts; *host && code == EX_DONE; host++) {
		job->subject = *host;
		code = set_standby(job, "forever", "--delete");
		const struct pacemaker_node *node = job_node(job, *host);
		if (code == EX_DONE && node && node->online)
			code = set_standby(job, "reboot", "--delete");
	}
	return code;
}

/* Then nothing can turn green. */
static bool stays_alone(struct standby *s)
{
	struct vt_unitconf conf;
	if (!job_any_unit(&conf))
		return false;
	const struct pacemaker_node *other =
	    job_node(&s->job, vt_unitconf_peer(&conf, s->job.subject));
	if (!other || (other->online && (!other->standby || s->hosts[1])))
		return false;
	job_say(&s->job, "is in service, but %s is %s `vmtwin unstandby %s`", other->name,
		other->online ? "in standby; run" : "off; switch it on, and run", other->name);
	return true;
}

static int leave(struct standby *s)
{
	struct job *job = &s->job;
	int code = end_standby(s);
	if (code != EX_DONE || stays_alone(s))
		return code;
	job->booting_ns = vt_boottime_in_ms(BOOT_MS);
	for (int i = 0; i < s->count; i++)
		if (comes_back(job, s->units[i]) &&
		    job_wait(job, s->units[i], JOB_GREEN) != EX_DONE)
			code = EX_FAILED;
	if (code == EX_DONE)
		job_say(job, "is in service, and all units are green");
	return code;
}

static int need_host(struct job *job, const char *host)
{
	const struct pacemaker_node *node = job_node(job, host);
	job->subject = host;
	if (node && node->maintenance)
		return job_fail(job, "it is in maintenance mode; run `pcs node unmaintenance %s`",
				host);
	return node && job->cmd->function == unstandby_command ? EX_DONE
							       : job_need_online(job, host);
}

static int change(struct standby *s)
{
	struct job *job = &s->job;
	int code = EX_DONE;
	for (char **host = s->hosts; *host && code == EX_DONE; host++)
		code = need_host(job, *host);
	const struct pacemaker_node *node = job_node(job, job->subject);
	if (code != EX_DONE || !node)
		return code;
	s->count = vt_unit_files(VT_UNIT_DIR, &s->units);
	if (s->count < 0)
		return job_fail(job, "cannot read " VT_UNIT_DIR ": %s", strerror(-s->count));
	s->mover = calloc((size_t)s->count + 1, sizeof *s->mover);
	if (!s->mover)
		code = job_fail(job, "out of memory");
	else
		code = job->cmd->function == standby_command ? enter(s, node) : leave(s);
	free(s->mover);
	vt_unit_files_free(s->units, s->count);
	return code;
}

static int run(const struct vt_call *call, struct standby s)
{
	const char *const self[] = {s.job.self, NULL};
	s.job = (struct job){.cmd = call->cmd, .subject = "this host"};
	s.hosts = (char **)(call->arguments > 0 ? call->argument : self);
	int code = job_begin(&s.job);
	return job_end(&s.job, code == EX_DONE ? change(&s) : code);
}

int standby_command(const struct vt_call *call)
{
	struct standby s = {.dry_run = vt_given(call, "dry-run"),
			    .live = vt_given(call, "live"),
			    .restart = vt_given(call, "restart")};
	if (s.live && s.restart)
		return vt_command_error(call->cmd, EX_BAD_USAGE,
					"give --live or --restart, not both");
	return run(call, s);
}

int unstandby_command(const struct vt_call *call)
{
	return run(call, (struct standby){0});
}

const char standby_help[] =
    "Usage: vmtwin standby [HOST] [--live | --restart] [--dry-run]\n\n"
    "Moves all VMs off HOST (default: this host), one after the other, and waits until HOST\n"
    "may be rebooted. A VM moves live if it can, else by a shutdown and a start. The command\n"
    "is refused if a VM could not run on its other host.\n"
    "HOST stays in standby, also after a reboot, until you run vmtwin unstandby.\n\n"
    "  --live      refuse if a VM cannot move live\n"
    "  --restart   move each VM by a shutdown and a start\n"
    "  --dry-run   show which VMs would move, change nothing\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
const char unstandby_help[] =
    "Usage: vmtwin unstandby [HOST...]\n\n"
    "Takes HOST (default: this host) into service again, and waits until it has caught up\n"
    "and all units are green. A host that is rebooting gets 10 minutes to return.\n\n"
    "Exit codes: 0 done, 1 refused or failed, 3 vmtwind does not run, 64 wrong usage.\n";
