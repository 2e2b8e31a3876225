// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin shutdown --site: shuts down all guests, and powers off both hosts. Each host does its part
 * alone, because the other one may lose its power first. Any number of parts may run on a host,
 * because each host may have its own UPS.
 *
 * Both hosts go into a standby that Pacemaker forgets when they are off, so nothing has to be
 * undone afterwards. The part shuts the guests down itself, because Pacemaker stops only a few at a
 * time, and none while it waits for another.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/files/dir.h"
#include "base/conf/quantity.h"
#include "base/os/domain_files.h"
#include "base/unit_paths.h"
#include "base/marks/site_down.h"
#include "base/process/spawn.h"
#include "base/text/question.h"
#include "base/logs/unit_log.h"
#include "protocol/ipc/ask_daemon.h"
#include "backup/drill/end.h"
#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/hosts/power_off.h"
#include "cluster/pacemaker/change.h"
#include "cluster/pacemaker/note.h"
#include "protocol/wire/errand.h"

#define WITHIN "5min"
#define PLANNED_WITHIN "24h"
#define AMPLE_MS (3600 * 1000) /* of time for the guests; see shut_guests_down_first() */
#define OTHER_BEGINS_MS 10000
#define WITHIN_MIN_MS 60000
#define WITHIN_MAX_MS (24 * 3600 * 1000)
/* This much of --within is reserved for the hosts, but at most one half. */
#define HOSTS_MS 60000
/* The time limit for another program. A libvirt that hangs must not use up the time. */
#define CALL_MS 5000
/* The time limit for Pacemaker's state. The battery does not last for a late answer. */
#define ANSWER_MS 9000
#define STANDBY_MS 8000
#define NOTICE_MS 10000 /* until Pacemaker knows that a host has died */
#define ASK_AGAIN_MS 5000
/* For this long Pacemaker still regards a stopped worker as running. */
#define UNNOTICED_MS 120000
#define PCSD_MS 5000
/* A host with this note still waits for some guests. */
#define GUESTS_NOTE "vmtwin-guests-shut-down"
#define GUESTS_MAX (2 * VT_UNITS_MAX)

struct guest {
	char name[256];
	/* `pressed` means that its power button was pressed while its agent was being asked. */
	bool runs, pressed, forced;
	/*
	 * The virsh that is still shutting it down. With a guest agent that takes up to a minute.
	 */
	pid_t virsh;
	uint64_t ask_ns;
};

struct site {
	struct job job;
	const char *other; /* the other host, or NULL if it is not in the cluster */
	bool late;	   /* Pacemaker runs, but has not answered the last poll */
	bool held;	   /* the standby is set */
	bool noted;	   /* GUESTS_NOTE is set */
	bool stay_off;
	/* A person has typed the command. A UPS has no terminal, and cannot wait. */
	bool may_refuse;
	bool planned, asks; /* a person has typed it without --within; and without --yes */
	struct ups ups;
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

/*
 * Polls Pacemaker. Returns false if it does not answer, or this host's name is not known. vmtwind
 * need not be running.
 */
static bool refresh_site(struct site *s)
{
	struct job *job = &s->job;
	struct vt_fail fail = {};
	struct pacemaker_state *crm = pacemaker_ask(ANSWER_MS, &fail);
	s->late = !crm && fail.code == PACEMAKER_LATE;
	if (!crm)
		return false;
	free(job->crm);
	job->crm = crm;
	if (!job->self[0])
		pacemaker_ask_name(job->self, sizeof job->self, CALL_MS, NULL);
	const char *other = job_other_node(job);
	const struct pacemaker_node *node = other ? job_node(job, other) : NULL;
	s->other = node && node->online && !node->unclean ? other : NULL;
	return job->self[0];
}

static void hold_cluster(struct site *s)
{
	struct job *job = &s->job;
	uint64_t end_ns = vt_boottime_in_ms(STANDBY_MS);
	s->held = pacemaker_standby_together(ARGV(job->self, s->other), CALL_MS, NULL) == 0;
	while (s->held && !(is_idle(job, job->self) && is_idle(job, s->other)) &&
	       vt_boottime_ns() < end_ns) {
		poll(NULL, 0, JOB_POLL_MS / 2);
		refresh_site(s);
	}
}

/*
 * Stops this host's secondary workers early, because the other host's agent waits for that
 * (ra/mirror/stop.c). A busy Pacemaker runs one action at a time, so its own stop on this host
 * might come only after that wait.
 */
static void leave_first(struct site *s)
{
	static struct status_sample seen; /* large */
	struct vt_kv reply;
	if (!s->other || strcmp(s->job.self, s->other) < 0 || s->job.crm->maintenance ||
	    !is_idle(&s->job, s->job.self) || status_inspect_mirrors(&seen, "", NULL) < 0)
		return;
	for (const struct status_unit *u = seen.list.unit; u < seen.list.unit + seen.list.count;
	     u++)
		if (u->host[0].state == VT_MIRROR_SECOND && u->host[1].uptodate == 1 &&
		    u->host[0].vm_runs == 0 && u->host[1].vm_runs == 0 &&
		    daemon_ask("stop", u->name, "restart_ms", UNNOTICED_MS, CALL_MS, &reply, NULL) <
			0)
			return;
}

/*
 * Returns true while a VM or mirror is active on either host. Both hosts count, because the first
 * one that is off may have the UPS cut the power of both.
 */
static bool cluster_is_busy(struct site *s)
{
	const struct job *job = &s->job;
	if (!refresh_site(s))
		return s->late && s->held;
	if (!s->held)
		hold_cluster(s);
	leave_first(s);
	for (unsigned i = 0; i < job->crm->resources; i++) {
		const struct pacemaker_resource *r = &job->crm->resource[i];
		const struct pacemaker_node *node = job_node(job, r->node);
		if (node && node->online && r->managed &&
		    (r->kind == PACEMAKER_VM || r->kind == PACEMAKER_MIRROR))
			return true;
	}
	return false;
}

/*
 * Adds `text` to the log of each unit or, if `domain` is given, of the unit whose domain is about
 * to be destroyed. That unit's held writes are failed too, or libvirt would hang for all VMs.
 */
static void log_and_fail_held_writes(const char *domain, const char *text)
{
	struct vt_kv reply;
	char **names = NULL;
	struct vt_unitconf conf;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count; i++) {
		if (vt_unitconf_load(&conf, VT_UNIT_DIR, names[i], NULL) < 0 ||
		    (domain && strcmp(domain, conf.domain) != 0))
			continue;
		const char *path = VT_UNIT_LOG(conf.name);
		vt_unit_log_add_unless_repeated(path, text);
		if (domain)
			daemon_ask("fail-held", conf.name, NULL, 0, JOB_POLL_MS, &reply, NULL);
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

static pid_t run_virsh(const char *const argv[])
{
	return vt_spawn(argv, -1, VT_SPAWN_SILENT);
}

static void ask(struct site *s, struct guest *g)
{
	bool late = vt_boottime_ns() >= s->guests_end_ns;
	if (g->virsh > 0 && waitpid(g->virsh, NULL, WNOHANG) != 0)
		g->virsh = 0;
	if (late && !g->forced) {
		job_print(&s->job, "%s has not shut down in time, and is ended by force", g->name);
		log_and_fail_held_writes(g->name, "the VM is stopped by force: the time of vmtwin "
						  "shutdown is over");
		g->forced = true;
		run_virsh(VIRSH("destroy", "--domain", VT_DOMAIN_HERE(g->name)));
	} else if (vt_boottime_ns() < g->ask_ns) {
		return;
	} else if (g->virsh <= 0) {
		if (g->ask_ns == 0) /* a paused guest cannot shut down */
			run_virsh(VIRSH("resume", "--domain", VT_DOMAIN_HERE(g->name)));
		g->virsh = run_virsh(
		    VIRSH(late ? "destroy" : "shutdown", "--domain", VT_DOMAIN_HERE(g->name)));
	} else if (!g->pressed) {
		g->pressed = true;
		run_virsh(VIRSH("shutdown", "--mode", "acpi", "--domain", VT_DOMAIN_HERE(g->name)));
	}
	g->ask_ns = vt_boottime_in_ms(ASK_AGAIN_MS);
}

/*
 * Asks each running guest to shut down. Returns true if some still run. If libvirt does not answer,
 * the previous list is used.
 */
static bool ask_guests(struct site *s)
{
	bool listed[GUESTS_MAX] = {false}, any = false;
	drill_end_all("the site is being shut down");
	bool known = job_read(&s->job, CALL_MS, VIRSH("list", "--name")) == 0;
	for (char *rest = s->job.output, *name; known && (name = strsep(&rest, "\n"));) {
		/* The copy of a trial start ends by itself, and must not be resumed. */
		if (!name[0] || vt_running_is_copy(name))
			continue;
		const struct guest *g = guest_of(s, name);
		if (g)
			listed[g - s->guest] = true;
	}
	for (struct guest *g = s->guest; g < s->guest + s->guests; g++) {
		bool runs = known ? listed[g - s->guest] : g->runs;
		if (runs != g->runs)
			job_print(&s->job, "%s %s", g->name,
				  runs ? "is asked to shut down" : "is off");
		if (runs && !g->runs && s->planned)
			job_print(&s->job, "  to end it at once: %s",
				  VT_SHELL("virsh", "destroy", VT_DOMAIN_HERE(g->name)));
		g->runs = runs;
		if (runs)
			ask(s, g);
		any |= runs;
	}
	return any;
}

/* ---- this host's part ------------------------------------------------------------------------ */

/* Pacemaker knows nothing of the guests that are no units, so each host says whether it has any. */
static void note_guests(struct site *s, bool some)
{
	if (s->noted != some && pacemaker_set_note(GUESTS_NOTE, some, CALL_MS) == 0)
		s->noted = some;
}

static bool other_has_guests(const struct site *s)
{
	if (!s->other)
		return false;
	int rc = pacemaker_has_note(s->other, GUESTS_NOTE, CALL_MS);
	return rc > 0 || rc == PACEMAKER_LATE;
}

static void request_ups_power_cut(struct site *s)
{
	struct vt_fail fail = {};
	if (s->ups.program && !s->stay_off && ups_set_flag(&s->ups, &fail) < 0)
		job_print(&s->job,
			  "%s will not cut the power, because %s; if this host stays off, switch "
			  "it on by hand",
			  s->ups.program, fail.text);
}

/*
 * Switches the host off by force if systemd takes too long. This is for the part that is a child of
 * vmtwind, because systemd leaves those running until the very end.
 */
static enum exit_code see_it_through(struct site *s)
{
	uint64_t force_ns = s->end_ns - (uint64_t)power_off_max_ms(&s->ups) * VT_NS_PER_MS;
	/* Debian's pcsd-ruby may ignore SIGTERM, which costs 90 s of the battery. */
	if (vt_ms_until(force_ns) > PCSD_MS + CALL_MS) {
		poll(NULL, 0, PCSD_MS);
		job_try(&s->job, CALL_MS,
			ARGV(VT_SYSTEMCTL, "kill", "--signal=KILL", "pcsd-ruby.service"));
	}
	poll(NULL, 0, vt_ms_until(force_ns));
	int rc = power_off_now(&s->ups);
	return job_fail(&s->job, "it does not power off: %s", strerror(-rc));
}

static enum exit_code power_off(struct site *s)
{
	struct job *job = &s->job;
	request_ups_power_cut(s);
	job_print(job, "powers off; when both hosts are on again, the VMs start by themselves");
	int rc = job_try(job, CALL_MS,
			 ARGV(VT_SYSTEMCTL, "poweroff", "--no-block", "--check-inhibitors=no"));
	if (job_is_relayed())
		return see_it_through(s);
	if (rc == 0 || rc == -ECHILD)
		return EX_DONE;
	struct vt_fail why = {};
	vt_fail(&why, -EIO, "%.*s", (int)strcspn(job->output, "\n"), job->output);
	/* Another part may have started the power-off already. */
	for (int i = 0; i < CALL_MS / JOB_POLL_MS; i++, poll(NULL, 0, JOB_POLL_MS))
		if (job_try(job, CALL_MS, ARGV(VT_SYSTEMCTL, "is-system-running")) == -ECHILD ||
		    strstr(job->output, "stopping"))
			return EX_DONE;
	return vt_error(EX_FAILED,
			"%s: systemd does not power off (%s); it is switched off by force in %d s",
			job->subject, why.text, vt_ms_until(s->end_ns) / 1000);
}

/*
 * In a standby the agent ends a guest after its usual time. So while there is ample time, the
 * guests go before that. The agent does not restart them while the site goes down.
 */
static void shut_guests_down_first(struct site *s)
{
	uint64_t begun_ns = vt_boottime_in_ms(OTHER_BEGINS_MS);
	for (; vt_ms_until(s->guests_end_ns) > AMPLE_MS; poll(NULL, 0, JOB_POLL_MS)) {
		bool guests = ask_guests(s);
		note_guests(s, guests);
		refresh_site(s);
		if (!guests && vt_boottime_ns() >= begun_ns && !other_has_guests(s))
			return;
	}
}

static enum exit_code do_part(struct site *s)
{
	vt_site_down_begin();
	log_and_fail_held_writes(NULL, "the site is shut down (vmtwin shutdown --site)");
	note_guests(s, true);
	shut_guests_down_first(s);
	for (;; poll(NULL, 0, JOB_POLL_MS)) {
		/* The standby comes first, so that nothing starts or moves any more. */
		bool busy = cluster_is_busy(s);
		bool guests = ask_guests(s);
		note_guests(s, guests);
		if (!(guests || busy || other_has_guests(s)) ||
		    vt_boottime_ns() >= s->cluster_end_ns)
			return power_off(s);
	}
}

static bool start_part(struct site *s, const char *host, struct vt_fail *fail)
{
	char words[64];
	g_autofree char *output = NULL;
	snprintf(words, sizeof words, "shutdown\n--site\n--within\n%dms%s", vt_ms_until(s->end_ns),
		 s->stay_off ? "\n--stay-off" : "");
	int code = errand_ask(ERRAND(host, "begin", "", NULL, words, CALL_MS), &output, fail);
	if (code > 0)
		vt_fail(fail, -EIO, "on %s: %.*s", host, (int)strcspn(output, "\n"), output);
	return code == 0;
}

/* A host that does not answer may just have lost its power. Then this host continues alone. */
static enum exit_code start_other_part(struct site *s)
{
	struct vt_fail fail = {};
	if (!s->other || start_part(s, s->other, &fail))
		return EX_DONE;
	for (uint64_t end_ns = vt_boottime_in_ms(NOTICE_MS); s->other && vt_boottime_ns() < end_ns;
	     refresh_site(s))
		poll(NULL, 0, JOB_POLL_MS);
	if (s->other && !start_part(s, s->other, &fail))
		return job_fail(&s->job, "%s", fail.text);
	return EX_DONE;
}

/* Starts a part in the background too, because this command may be killed, even by the shutdown. */
static void start_own_part(struct site *s)
{
	char left[32];
	struct vt_fail ignored = {};
	if (s->job.crm && start_part(s, s->job.self, &ignored))
		return;
	snprintf(left, sizeof left, "%dms", vt_ms_until(s->end_ns));
	setenv(ERRAND_ASKED, "1", 1);
	vt_spawn(ARGV(VMTWIN, "shutdown", "--site", "--within", left,
		      s->stay_off ? "--stay-off" : NULL),
		 -1, VT_SPAWN_DETACHED | VT_SPAWN_SILENT);
	unsetenv(ERRAND_ASKED);
}

static void print_plan(const struct site *s)
{
	const char *hosts = s->other ? "both hosts power off"
				     : "this host powers off. The cluster does not reach the other "
				       "one: if it is on, run this there too";
	if (s->planned)
		job_print(&s->job, "all guests are shut down side by side; when they are off, %s",
			  hosts);
	else
		job_print(&s->job, "the guests get %d s, side by side; then %s",
			  (vt_ms_until(s->guests_end_ns) + 500) / 1000, hosts);
	if (s->ups.program && s->ups.flag[0] && !s->stay_off)
		job_print(&s->job,
			  "at the end %s has the UPS cut the power, which returns with the mains",
			  s->ups.program);
}

static enum exit_code shut_down(struct site *s, bool dry_run)
{
	struct job *job = &s->job;
	struct vt_unitconf conf;
	ups_find(&s->ups);
	if (job_is_relayed())
		return do_part(s);
	if (!job_load_any_unit(&conf))
		return job_fail(job, "it has no units; run this on a host that has some, or "
				     "`systemctl poweroff`");
	refresh_site(s);
	bool loses = job_warn_of_data_loss(job, job->self, "");
	loses |= s->other && job_warn_of_data_loss(job, s->other, "");
	if (loses && s->may_refuse)
		return job_fail(job, "save that data first, or add --force to give it up");
	if (s->asks && !dry_run &&
	    !vt_ask_yes_no(stdout, VT_DEFAULT_NO, "Shut all guests down, and power %s off?",
			   s->other ? "both hosts" : "this host"))
		return job_fail(job, "that is not confirmed");
	enum exit_code code = EX_DONE;
	if (!dry_run)
		code = start_other_part(s);
	else if (s->other)
		code = job_errand(job, ERRAND(s->other, "file", conf.name));
	if (code != EX_DONE)
		return code;
	print_plan(s);
	if (dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	start_own_part(s);
	/* This comes last, because it writes to a disk, which may hang. */
	if (!gate_pass(job, &code))
		return code;
	job_set_interrupt_message("the shutdown goes on");
	return do_part(s);
}

enum exit_code shutdown_command(const struct vt_call *call)
{
	static struct site s; /* large */
	uint64_t ms = 0;
	s.planned = isatty(STDIN_FILENO) && !vt_given(call, "within");
	s.asks = s.planned && !vt_given(call, "yes");
	const char *within = vt_value(call, "within", s.planned ? PLANNED_WITHIN : WITHIN);
	bool dry_run = vt_given(call, "dry-run");
	if (!vt_given(call, "site"))
		return vt_error(EX_BAD_USAGE, "%s", call->cmd->miscount);
	if (!vt_duration_parse(within, 1000, &ms) || ms > WITHIN_MAX_MS ||
	    (ms < WITHIN_MIN_MS && !job_is_relayed()))
		return vt_error(EX_BAD_USAGE,
				"--within %s: must be a time from 1min to 24h, such as 90s or 5min",
				within);
	uint64_t hosts_ms = ms / 2 < HOSTS_MS ? ms / 2 : HOSTS_MS;
	s.guests_end_ns = vt_boottime_in_ms(ms - hosts_ms);
	s.cluster_end_ns = vt_boottime_in_ms(ms - hosts_ms / 2);
	s.end_ns = vt_boottime_in_ms(ms);
	s.stay_off = s.planned || vt_given(call, "stay-off");
	s.may_refuse = isatty(STDIN_FILENO) && !vt_given(call, "force");
	if (gate_open(&s.job, call, VT_JOB_SHUTDOWN) != EX_DONE)
		return EX_BAD_USAGE;
	s.job.subject = "this host";
	job_begin_without_cluster(&s.job);
	if (s.job.self[0])
		s.job.subject = s.job.self;
	return gate_close(&s.job, shut_down(&s, dry_run));
}

const char shutdown_help[] =
    "Usage: vmtwin shutdown --site [--within TIME] [--stay-off] [--yes] [--force] [--dry-run]\n\n"
    "All guests of both hosts are shut down side by side, none is moved, and both hosts power\n"
    "off. When both are on again, the VMs start by themselves. On a terminal it asks first,\n"
    "and waits for the guests. Ctrl-C does not take it back. If the other host is away, only\n"
    "this one is shut down.\n\n"
    "  --within TIME   for a UPS that runs out: both hosts are off after TIME, at least 1min.\n"
    "                  Guests that still run a minute earlier, or after half of a TIME below\n"
    "                  2min, are ended by force. NUT or apcupsd then has the UPS cut the\n"
    "                  power until there is mains power. Without a terminal: " WITHIN "\n"
    "  --stay-off      do not have the UPS cut the power\n"
    "  --yes           do not ask\n"
    "  --force         also if a VM runs on a deleted file, whose data is then lost. Without\n"
    "                  a terminal, as for a UPS, the command only warns of that\n"
    "  --dry-run       check that the other host answers, change nothing\n\n"
    "Exit codes: 0 this host powers off, 1 refused or failed, 64 wrong usage.\n";
