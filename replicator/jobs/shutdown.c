// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin shutdown --site. Each host does its part alone, since the other one may lose its power
 * first, and any number of parts may run on a host, since each host may have its own UPS.
 *
 * Both hosts go into a standby that Pacemaker forgets when they are off, so nothing has to be taken
 * back afterwards. The part asks the guests itself: Pacemaker stops only a few at a time, and none
 * while it waits for another.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>

#include "base/dir.h"
#include "base/duration.h"
#include "base/paths.h"
#include "base/site_down.h"
#include "base/spawn.h"
#include "base/story.h"
#include "jobs/jobs.h"

#define ATTRD_UPDATER "/usr/sbin/attrd_updater"
#define SYSTEMCTL "/usr/bin/systemctl"
#define WITHIN "5min"
#define WITHIN_MIN_MS 60000
#define HOSTS_MS 60000 /* of that time the guests do not get this, or one half */
#define FORCE_MS 5000  /* before its end the host is switched off, whatever still runs */
#define CALL_MS 5000   /* of another program: a libvirt that hangs must not use up the time */
#define STANDBY_MS 8000
#define ASK_AGAIN_MS 5000
#define GUESTS_MAX (2 * VT_UNITS_MAX)

struct guest {
	char name[256];
	bool runs, forced;
	pid_t virsh; /* that is still asking it: with a guest agent that takes up to a minute */
	uint64_t ask_ns;
};

struct site {
	struct job job;
	const char *other; /* NULL: it is not in the cluster */
	uint64_t guests_end_ns, cluster_end_ns, end_ns;
	unsigned guests;
	struct guest guest[GUESTS_MAX];
};

/* ---- the cluster ----------------------------------------------------------------------------- */

static bool is_idle(const struct job *job, const char *host)
{
	const struct pacemaker_node *node = host ? job_node(job, host) : NULL;
	return !node || !node->online || node->standby;
}

/* In one update, which the delay brings about: else VMs would begin to move to the second host. */
static void hold_cluster(struct site *s)
{
	struct job *job = &s->job;
	uint64_t end_ns = vt_boottime_in_ms(STANDBY_MS);
	if (!job->view || !job->self[0])
		return;
	job_try(job, CALL_MS,
		ARGV(ATTRD_UPDATER, "--name", "standby", "--update-delay", "--delay", "2"));
	for (const char *const *host = ARGV(job->self, s->other); *host; host++)
		job_try(job, CALL_MS,
			ARGV(ATTRD_UPDATER, "--name", "standby", "--update", "on", "--node",
			     *host));
	while (!(is_idle(job, job->self) && is_idle(job, s->other)) && vt_boottime_ns() < end_ns) {
		poll(NULL, 0, JOB_LOOK_MS / 2);
		job_look(job);
	}
}

/* On either host: the first one that is off may have the UPS cut the power of both. */
static bool cluster_is_busy(struct site *s)
{
	struct job *job = &s->job;
	if (!job->view || !job_look(job))
		return false;
	for (unsigned i = 0; i < job->view->resources; i++) {
		const struct pacemaker_resource *r = &job->view->resource[i];
		const struct pacemaker_node *node = job_node(job, r->node);
		if (node && node->online && r->managed &&
		    (r->kind == PACEMAKER_VM || r->kind == PACEMAKER_MIRROR))
			return true;
	}
	return false;
}

/* To the log of the unit that has this domain, or (NULL) of each unit. */
static void tell_units(const char *domain, const char *text)
{
	char **names = NULL, path[sizeof VT_LOG_DIR + VT_UNIT_NAME_MAX + 8];
	struct vt_unitconf conf;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count; i++) {
		if (vt_unitconf_load(&conf, VT_UNIT_DIR, names[i], NULL) < 0 ||
		    (domain && strcmp(domain, conf.domain) != 0))
			continue;
		snprintf(path, sizeof path, VT_LOG_DIR "/%s.log", conf.name);
		vt_story_add_new(path, text);
	}
	if (count >= 0)
		vt_unit_files_free(names, count);
}

/* ---- this host's guests, also those that are no units ---------------------------------------- */

static struct guest *guest_of(struct site *s, const char *name)
{
	for (unsigned i = 0; i < s->guests; i++)
		if (strcmp(s->guest[i].name, name) == 0)
			return &s->guest[i];
	if (s->guests == GUESTS_MAX)
		return NULL;
	snprintf(s->guest[s->guests].name, sizeof s->guest->name, "%s", name);
	return &s->guest[s->guests++];
}

static void ask(struct site *s, struct guest *g)
{
	bool late = vt_boottime_ns() >= s->guests_end_ns;
	if (g->virsh > 0 && waitpid(g->virsh, NULL, WNOHANG) != 0)
		g->virsh = 0;
	if (late && !g->forced) {
		job_say(&s->job, "%s has not shut down in time, and is ended by force", g->name);
		tell_units(g->name,
			   "the VM is stopped by force: the time of vmtwin shutdown is over");
		g->forced = true;
	} else if (g->virsh > 0 || vt_boottime_ns() < g->ask_ns) {
		return;
	}
	g->virsh =
	    vt_spawn((char *const *)VIRSH(late ? "destroy" : "shutdown", "--domain", g->name), -1,
		     VT_SPAWN_SILENT);
	g->ask_ns = vt_boottime_in_ms(ASK_AGAIN_MS);
}

/* True: some still run. If libvirt does not answer, those that ran before. */
static bool ask_guests(struct site *s)
{
	bool listed[GUESTS_MAX] = {false}, any = false;
	bool known = job_try(&s->job, CALL_MS, VIRSH("list", "--name")) == 0;
	for (char *rest = s->job.said, *name; known && (name = strsep(&rest, "\n"));) {
		const struct guest *g = name[0] ? guest_of(s, name) : NULL;
		if (g)
			listed[g - s->guest] = true;
	}
	for (struct guest *g = s->guest; g < s->guest + s->guests; g++) {
		bool runs = known ? listed[g - s->guest] : g->runs;
		if (runs != g->runs)
			job_say(&s->job, "%s %s", g->name,
				runs ? "is asked to shut down" : "is off");
		g->runs = runs;
		if (runs)
			ask(s, g);
		any |= runs;
	}
	return any;
}

/* ---- this host's part ------------------------------------------------------------------------ */

static int power_off(struct site *s)
{
	struct job *job = &s->job;
	job_say(job, "powers off; when both hosts are on again, the VMs start by themselves");
	int rc = job_try(job, CALL_MS,
			 ARGV(SYSTEMCTL, "poweroff", "--no-block", "--check-inhibitors=no"));
	/* systemd leaves vmtwind's children until the very end, and waits for minutes if any
	 * service hangs. One --force would wait for that too; with two the disks are only flushed.
	 */
	if (job_is_asked()) {
		poll(NULL, 0, vt_ms_until(s->end_ns - FORCE_MS * VT_NS_PER_MS));
		rc = job_try(job, CALL_MS, ARGV(SYSTEMCTL, "poweroff", "--force", "--force"));
	}
	if (rc == 0 || rc == -ECHILD)
		return EX_DONE;
	return vt_command_error(job->cmd, EX_FAILED,
				"%s does not power off: %.*s; switch it off, or run `vmtwin "
				"unstandby %s %s` to start the VMs again",
				job->subject, (int)strcspn(job->said, "\n"), job->said, job->self,
				s->other ? s->other : "");
}

static int do_part(struct site *s)
{
	vt_site_down_begin();
	tell_units(NULL, "the site is shut down (vmtwin shutdown --site)");
	hold_cluster(s);
	while ((ask_guests(s) || cluster_is_busy(s)) && vt_boottime_ns() < s->cluster_end_ns)
		poll(NULL, 0, JOB_LOOK_MS);
	return power_off(s);
}

/* The part of this host is started twice: this command may be killed, by the shutdown too. */
static int start_parts(struct site *s)
{
	struct job *job = &s->job;
	char left[32];
	for (int i = 0; i < 2; i++) {
		const char *host = i == 0 ? s->other : job->self;
		int left_ms = vt_ms_until(s->end_ns);
		snprintf(left, sizeof left, "%dms", left_ms);
		if (host && job->view && job->self[0] &&
		    job_start_on(job, host, ARGV("shutdown", "--site", "--within", left)) !=
			EX_DONE &&
		    i == 0)
			return EX_FAILED;
		job->changed = true;
	}
	return EX_DONE;
}

static int shut_down(struct site *s, bool dry_run)
{
	struct job *job = &s->job;
	struct vt_unitconf conf;
	if (!job_is_asked() && !job_any_unit(&conf))
		return job_fail(job, "it has no units; run this on a host that has some, or "
				     "`systemctl poweroff`");
	const char *other = job->view && job->self[0] ? job_other_node(job) : NULL;
	const struct pacemaker_node *node = other ? job_node(job, other) : NULL;
	s->other = node && node->online && !node->unclean ? other : NULL;
	if (job_is_asked())
		return do_part(s);
	job_say(job, "the guests get %d s, side by side; then %s%s",
		(vt_ms_until(s->guests_end_ns) + 500) / 1000,
		s->other ? "both hosts power off" : "this host powers off",
		s->other ? ""
			 : ". The cluster does not reach the other one: if it is on, run this "
			   "there too");
	if (!dry_run)
		return start_parts(s) == EX_DONE ? do_part(s) : EX_FAILED;
	int code = s->other ? job_errand(job, ERRAND(s->other, "file", conf.name)) : EX_DONE;
	if (code == EX_DONE)
		puts("nothing was changed (--dry-run)");
	return code;
}

static int run(const struct vt_command *cmd, int argc, char **argv)
{
	static struct site s; /* large */
	const char *within = WITHIN;
	bool site = false, dry_run = false;
	uint32_t ms = 0;
	const struct vt_option_into options[] = {{"site", NULL, &site},
						 {"within", &within, NULL},
						 {"dry-run", NULL, &dry_run},
						 {0}};
	int c = vt_options(cmd, argc, argv, options);
	if (c != VT_OPTION_END)
		return c == VT_OPTION_HELP ? EX_DONE : EX_BAD_USAGE;
	if (!site || optind < argc)
		return vt_command_error(cmd, EX_BAD_USAGE,
					"this powers both hosts off, and needs --site and no other "
					"argument. "
					"To shut one VM down, run `vmtwin stop UNIT`");
	if (!vt_time_parse(within, &ms) || (ms < WITHIN_MIN_MS && !job_is_asked()))
		return vt_command_error(cmd, EX_BAD_USAGE,
					"--within %s: must be a time from 1min to 24h, such as 90s "
					"or 5min",
					within);
	uint32_t hosts_ms = ms / 2 < HOSTS_MS ? ms / 2 : HOSTS_MS;
	s.guests_end_ns = vt_boottime_in_ms(ms - hosts_ms);
	s.cluster_end_ns = vt_boottime_in_ms(ms - hosts_ms / 2);
	s.end_ns = vt_boottime_in_ms(ms);
	s.job = (struct job){.cmd = cmd, .subject = "this host"};
	int code = job_begin_anyhow(&s.job);
	if (s.job.self[0])
		s.job.subject = s.job.self;
	return job_end(&s.job, code == EX_DONE ? shut_down(&s, dry_run) : code);
}

const struct vt_command shutdown_command = {
    .name = "shutdown",
    .summary = "",
    .help =
	"Usage: vmtwin shutdown --site [--within TIME] [--dry-run]\n\n"
	"For a UPS that runs out. All guests of both hosts are shut down side by side, none is\n"
	"moved, and both hosts power off. When both are on again, the VMs start by themselves.\n"
	"The guests get the time less one minute, or half of it, and are then ended by force.\n"
	"Ctrl-C does not take it back. If the other host is away, only this one is shut down.\n\n"
	"  --within TIME   until both hosts are off, at least 1min (default: " WITHIN ")\n"
	"  --dry-run       check that the other host answers, change nothing\n\n"
	"Exit codes: 0 this host powers off, 1 refused or failed, 64 wrong usage.\n",
    .run = run,
};
