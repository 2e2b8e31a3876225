// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin move: the VM goes to the other host. If it can, it moves live first (jobs/live.c). What
 * Pacemaker moves is the promotion of its mirror, which the VM follows, by a constraint that is
 * taken back at the end; should this command be killed, Pacemaker forgets it by itself.
 */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/paths.h"
#include "base/report/ready.h"
#include "base/os/spawn.h"
#include "base/conf/unitfile.h"
#include "ctl/ask.h"
#include "pacemaker/forecast.h"
#include "pacemaker/ask.h"
#include "pacemaker/verdict.h"
#include "status/live.h"

#define CRM_RESOURCE "/usr/sbin/crm_resource"
#define CRM_ATTRIBUTE "/usr/sbin/crm_attribute"
#define JOBS VT_LIBEXEC_DIR "/vmtwin-jobs"
#define CALL_MS 20000
#define STATUS_MS 5000
#define LOOK_MS 1000
#define RETURN_MS 120000 /* for a VM that was not started to run again where it was */
#define FRESH_MS 20000	 /* for both hosts' readiness; then what is known counts */
#define FRESH_LOOK_MS 100
#define IDLE_LOOKS 5 /* that find the VM off; then Pacemaker is asked what it intends */
#define LIMIT_MS (20 * 60 * 1000) /* as long as a stop and a start may take */
#define LIFETIME "PT30M"	  /* of the constraint: longer than that */

struct move {
	const struct vt_command *cmd;
	const char *unit;
	char domain[128], from[PACEMAKER_NAME_MAX], to[PACEMAKER_NAME_MAX];
	char mirror[VT_UNIT_NAME_MAX + 16], clone[VT_UNIT_NAME_MAX + 24];
	char vm[PACEMAKER_NAME_MAX]; /* its resource */
	bool with_vm;		     /* that gets a constraint too: others have to follow it */
	char prefer[VT_HOST_NAME_MAX + 1];
	bool manual;		    /* failover = manual */
	bool live, restart, cancel; /* options */
	bool arrived;		    /* it has moved live, and Pacemaker has only to follow */
};

static int refuse(const struct move *m, const char *why, const char *command)
{
	return vt_command_error(m->cmd, EX_FAILED, "%s: %s%s%s%s; nothing was changed", m->unit,
				why, command[0] ? "; run `" : "", command, command[0] ? "`" : "");
}

/* A host that the unit's file prefers takes the VM back as soon as it can. */
static void read_wishes(struct move *m)
{
	char failover[16];
	vt_unitfile_value(VT_UNIT_DIR, m->unit, "prefer", m->prefer, sizeof m->prefer);
	vt_unitfile_value(VT_UNIT_DIR, m->unit, "failover", failover, sizeof failover);
	m->manual = strcasecmp(failover, "manual") == 0;
}

/* ---- may it go there ------------------------------------------------------------------------- */

/* What the cluster does not manage, it does not move. The command that changes that; "": it manages
 * both. */
static void find_unmanaged(const struct move *m, const struct pacemaker_view *view, char *out,
			   size_t cap)
{
	out[0] = '\0';
	for (unsigned i = 0; i < view->resources; i++) {
		const struct pacemaker_resource *r = &view->resource[i];
		if (!r->managed && (strcmp(r->id, m->mirror) == 0 || strcmp(r->id, m->unit) == 0 ||
				    strcmp(r->id, m->domain) == 0))
			snprintf(out, cap, "pcs resource manage %s", r->id);
	}
	if (view->maintenance)
		snprintf(out, cap, "pcs property set maintenance-mode=false");
}

static bool is_fresh(const struct vt_kv *status)
{
	return strcmp(daemon_word(status, "unit0.ready-fresh"), "0") != 0 &&
	       (!vt_kv_get(status, "unit0.peer.ready") ||
		strcmp(daemon_word(status, "unit0.ready-asked"),
		       daemon_word(status, "unit0.peer.ready-answered")) == 0);
}

/* Has both hosts judge their readiness now: somebody may have changed one a moment ago. */
static int ask_status(const struct move *m, struct vt_kv *status, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(FRESH_MS);
	int rc = daemon_ask("status", m->unit, "fresh", 1, STATUS_MS, status, fail);
	while (rc == 0 && !is_fresh(status) && vt_boottime_ns() < end_ns) {
		poll(NULL, 0, FRESH_LOOK_MS);
		rc = daemon_ask("status", m->unit, NULL, 0, STATUS_MS, status, fail);
	}
	return rc;
}

/* A doubt refuses nothing, and neither does fencing, which a move does not need. -1: go on. */
static int check_ready(const struct move *m, const struct vt_kv *status, int to)
{
	const char *const prefix[] = {"unit0.", "unit0.peer."};
	const char *users =
	    daemon_word(status, to ? "unit0.ready-users" : "unit0.peer.ready-users");
	struct vt_ready r;
	char text[VT_READY_LINE + 2 * PACEMAKER_NAME_MAX], line[VT_READY_LINE];
	vt_ready_take(&r, status, prefix[!to]);
	bool astray = r.state == VT_READY_NO && r.cause == VT_READY_DATA;
	if (!astray)
		vt_ready_take(&r, status, prefix[to]);
	snprintf(text, sizeof text, "it could not be started on %s: %s", m->to,
		 vt_ready_line(&r, astray ? m->from : m->to, line));
	if (r.state == VT_READY_NO && (r.cause == VT_READY_DATA || r.cause == VT_READY_HOST))
		return refuse(m, text, "");
	snprintf(text, sizeof text, "on %s, %s", m->from, users);
	return users[0] ? refuse(m, text, "") : -1;
}

/* Would the VM run on that host? -1: it can't be told. */
static int would_run(const struct move *m, const char *cib, const struct pacemaker_view *view)
{
	const struct forecast_event event = {.host = m->to,
					     .promote = ARGV(m->clone),
					     .start = m->with_vm ? ARGV(m->vm) : NULL};
	struct forecast *plan = cib ? forecast_make(cib, view, &event, NULL) : NULL;
	int runs = plan ? forecast_runs_on(&plan->then, m->vm, m->to) : -1;
	free(plan);
	return runs;
}

/* What the VM is tied to, in a group or by constraints, follows only the VM itself. -1: go on. */
static int check_cluster(struct move *m, struct pacemaker_view *view)
{
	struct vm_cause cause;
	char *cib = pacemaker_ask_cib(PACEMAKER_PATIENT_MS, NULL),
	     text[sizeof cause.text + PACEMAKER_NAME_MAX + 64];
	m->with_vm = would_run(m, cib, view) == 0;
	bool stuck = m->with_vm && would_run(m, cib, view) == 0;
	if (stuck)
		pacemaker_parse_ties(view, cib);
	free(cib);
	if (!stuck)
		return -1;
	vm_host_cause(view, m->unit, vm_find(view, m->unit, m->domain), m->to, &cause);
	snprintf(text, sizeof text, "the cluster would not start it on %s: %s", m->to, cause.text);
	return refuse(m, text, cause.command);
}

/* Chooses the host. An exit code, or -1: go on. */
static int choose(struct move *m, const struct vt_kv *status, const struct pacemaker_view *view,
		  const char *wish)
{
	struct vm_cause cause;
	const char *hosts[] = {daemon_word(status, "unit0.host"),
			       daemon_word(status, "unit0.peer.host")};
	char text[VT_HOST_NAME_MAX * 3 + 64];
	int other = strcmp(hosts[0], m->from) == 0 ? 1 : 0;
	int to = !wish			       ? other
		 : strcmp(wish, hosts[0]) == 0 ? 0
		 : strcmp(wish, hosts[1]) == 0 ? 1
					       : -1;
	if (to < 0) {
		snprintf(text, sizeof text,
			 "%.255s is not one of the unit's hosts, which are %s and %s", wish,
			 hosts[0], hosts[1]);
		return refuse(m, text, "");
	}
	snprintf(m->to, sizeof m->to, "%s", hosts[to]);
	if (strcmp(m->to, m->from) == 0) {
		printf("%s already runs on %s\n", m->unit, m->to);
		return EX_DONE;
	}
	const char *state = daemon_word(status, to ? "unit0.peer.state" : "unit0.state"),
		   *uptodate = daemon_word(status, to ? "unit0.peer.uptodate" : "unit0.uptodate");
	if (strcmp(state, "SECOND") != 0 || strcmp(uptodate, "1") != 0) {
		if (vm_mirror_cause(view, m->unit, m->to, &cause))
			return refuse(m, cause.text, cause.command);
		snprintf(text, sizeof text,
			 "the copy on %s is not up to date; the VM can move when `vmtwin status` "
			 "shows that host as SECOND and green",
			 m->to);
		return refuse(m, text, "");
	}
	if (strcmp(m->prefer, m->from) == 0) {
		char command[VT_UNIT_NAME_MAX + VT_HOST_NAME_MAX + 64];
		snprintf(command, sizeof command, "vmtwin set %s prefer=%s --restart", m->unit,
			 m->to);
		snprintf(text, sizeof text,
			 "its unit file has prefer = %s, so the VM would move back at once",
			 m->from);
		return refuse(m, text, command);
	}
	return check_ready(m, status, to);
}

/* ---- moving ---------------------------------------------------------------------------------- */

static int constrain_one(const struct move *m, const char *rsc, bool clear)
{
	char said[1024] = "";
	const char *const promote[] = {CRM_RESOURCE, "--resource", rsc,		 "--node", m->to,
				       "--move",     "--promoted", "--lifetime", LIFETIME, NULL};
	const char *const start[] = {CRM_RESOURCE, "--resource", rsc,	   "--node", m->to,
				     "--move",	   "--lifetime", LIFETIME, NULL};
	const char *const end[] = {CRM_RESOURCE, "--resource", rsc, "--node",
				   m->to,	 "--clear",    NULL};
	const char *const *argv = clear ? end : rsc == m->clone ? promote : start;
	int rc = vt_run((char *const *)argv, CALL_MS, said, sizeof said);
	if (rc == 0 || (m->arrived && !clear)) /* it may have followed already */
		return EX_DONE;
	return vt_command_error(m->cmd, EX_FAILED,
				"%s: the cluster did not %s (exit code %d)%s%s; run "
				"`pcs resource clear %s`",
				m->unit,
				clear ? "end the move: the VM stays on that host until you do"
				      : "accept the move",
				rc, said[0] ? ": " : "", said, rsc);
}

static int constrain(const struct move *m, bool clear)
{
	int rc = constrain_one(m, m->clone, clear);
	if (!m->with_vm || (rc != EX_DONE && !clear))
		return rc;
	int second = constrain_one(m, m->vm, clear);
	if (second != EX_DONE && !clear)
		constrain_one(m, m->clone, true);
	return rc != EX_DONE ? rc : second;
}

/*
 * With failover = manual the other host has no promotion score, without which Pacemaker promotes
 * nothing. It gets one for the move. vmtwind there takes it back within a minute, so it is given
 * again until the mirror is promoted there.
 */
static void allow(const struct move *m, bool yes)
{
	char promotion[sizeof m->mirror + 16];
	snprintf(promotion, sizeof promotion, "--promotion=%s", m->mirror);
	const char *const argv[] = {CRM_ATTRIBUTE,
				    "--quiet",
				    promotion,
				    "--lifetime=reboot",
				    "--node",
				    m->to,
				    yes ? "--update=" FORECAST_SCORE : "--delete",
				    NULL};
	if (m->manual && !m->arrived)
		vt_run((char *const *)argv, CALL_MS, NULL, 0);
}

struct watch {
	struct vm_verdict v;
	char shown[PACEMAKER_NAME_MAX + 32];
	bool left;	 /* the host where it was */
	unsigned idle;	 /* looks in a row that found it off */
	bool given_up;	 /* Pacemaker will not start it there */
	bool unpromoted; /* the mirror, there: after a live move its promotion comes last */
	bool stopped;	 /* by another command, meanwhile */
};

/* Prints each change. */
static void look(const struct move *m, struct watch *w)
{
	char now[sizeof w->shown];
	struct pacemaker_view *view = pacemaker_ask(PACEMAKER_PATIENT_MS, NULL);
	if (view)
		vm_judge(view, m->unit, m->domain, &w->v);
	bool off = w->v.state == VT_VM_OFF;
	w->left = w->left || off || w->v.state == VT_VM_STARTING;
	w->idle = off ? w->idle + 1 : 0;
	const struct pacemaker_resource *vm = view ? vm_find(view, m->unit, m->domain) : NULL;
	w->stopped = off && vm && vm->disabled;
	for (unsigned i = 0; view && i < view->resources; i++) {
		const struct pacemaker_resource *r = &view->resource[i];
		if (strcmp(r->id, m->mirror) == 0 && strcmp(r->node, m->to) == 0)
			w->unpromoted = !r->promoted;
	}
	if (view && off && w->idle % IDLE_LOOKS == 0) {
		char *cib = pacemaker_ask_cib(PACEMAKER_PATIENT_MS, NULL);
		w->given_up = w->given_up || would_run(m, cib, view) == 0;
		free(cib);
	}
	free(view);
	snprintf(now, sizeof now, "%s%s%s", vt_vm_names[w->v.state], w->v.host[0] ? " on " : "",
		 w->v.host);
	if (m->arrived && (w->unpromoted || strcmp(w->v.host, m->to) != 0))
		return; /* Pacemaker's steps, while the guest runs */
	if (strcmp(now, w->shown) != 0 && printf("%s: %s\n", m->unit, now) > 0)
		fflush(stdout);
	memcpy(w->shown, now, sizeof now);
}

static bool runs(const struct watch *w)
{
	return w->v.state == VT_VM_RUNNING || w->v.state == VT_VM_PAUSED;
}

/* True: it runs there. */
static bool wait_until_there(const struct move *m, struct watch *w)
{
	uint64_t end_ns = vt_boottime_in_ms(LIMIT_MS);
	for (;; poll(NULL, 0, m->arrived ? LOOK_MS / 4 : LOOK_MS)) {
		look(m, w);
		bool there = strcmp(w->v.host, m->to) == 0;
		if (there && runs(w) && !w->unpromoted)
			return true;
		bool back = !there && w->left && runs(w);
		bool over = w->given_up || w->stopped || back || vt_boottime_ns() >= end_ns;
		if (!there) /* else the score is that of a promoted mirror */
			allow(m, !over);
		if (over)
			return false;
	}
}

/* The constraints are gone, so the VM may return. */
static int tell_failure(const struct move *m, struct watch *w)
{
	uint64_t end_ns = vt_boottime_in_ms(w->given_up && !w->stopped ? RETURN_MS : 0);
	for (; !runs(w) && vt_boottime_ns() < end_ns; poll(NULL, 0, LOOK_MS))
		look(m, w);
	if (runs(w) && w->left)
		return vt_command_error(m->cmd, EX_FAILED,
					"%s could not be started on %s, and runs on %s again; to "
					"see "
					"why, run `vmtwin log %s` on %s",
					m->unit, m->to, w->v.host, m->unit, m->to);
	return vt_command_error(m->cmd, EX_FAILED,
				"%s could not be started on %s; it is %s%s%s; to see why, run "
				"`vmtwin "
				"explain %s`",
				m->unit, m->to, vt_vm_names[w->v.state],
				w->v.cause.text[0] ? ": " : "", w->v.cause.text, m->unit);
}

static int on_its_host(const struct move *m, const char *step)
{
	const char *const argv[] = {(JOBS), "live", step, m->unit, m->from, m->vm, NULL};
	int rc = vt_run_along((char *const *)argv);
	if (rc == -ECHILD)
		return vt_command_error(m->cmd, EX_FAILED,
					"%s: interrupted; the move may go on, see `vmtwin status "
					"%s`",
					m->unit, m->unit);
	return rc >= 0
		   ? rc
		   : vt_command_error(m->cmd, EX_FAILED, "cannot run " JOBS ": %s", strerror(-rc));
}

/* An exit code, or -1: Pacemaker is to go on. */
static int try_live(struct move *m, const struct vt_kv *status)
{
	char why[SV_LIVE_TEXT];
	int rc = EX_NOT_LIVE;
	bool able =
	    vt_kv_get(status, "unit0.hands_over") && vt_kv_get(status, "unit0.peer.hands_over");
	if (m->restart && able)
		return on_its_host(m, "restart") == EX_DONE ? -1 : EX_FAILED;
	if (m->restart)
		return -1;
	if (sv_live_of(status, why) == SV_LIVE_NO) {
		vt_plain(why);
		printf("%s: it cannot move live: %s\n", m->unit, why);
	} else {
		printf("%s: moving live from %s to %s; Ctrl-C cancels\n", m->unit, m->from, m->to);
		rc = on_its_host(m, "move");
	}
	m->arrived = rc == EX_DONE;
	if (rc != EX_NOT_LIVE)
		return m->arrived ? -1 : EX_FAILED;
	fflush(stdout);
	if (m->live)
		return refuse(m, "--live is given, so it is not shut down", "");
	printf("%s: moving by a shutdown and a start\n", m->unit);
	return -1;
}

/* An exit code, or -1: go on. */
static int prepare(struct move *m, const struct vt_kv *status, struct pacemaker_view *view,
		   const char *wish)
{
	struct vm_verdict v;
	char manage[PACEMAKER_NAME_MAX + 64];
	snprintf(m->domain, sizeof m->domain, "%s", daemon_word(status, "unit0.domain"));
	vm_judge(view, m->unit, m->domain, &v);
	find_unmanaged(m, view, manage, sizeof manage);
	if (v.state != VT_VM_RUNNING)
		return refuse(m,
			      v.cause.text[0] ? v.cause.text : "the VM is being started or stopped",
			      v.cause.command);
	if (manage[0])
		return refuse(m,
			      "the cluster does not manage the VM or its mirror at present, so it "
			      "cannot move them",
			      manage);
	snprintf(m->from, sizeof m->from, "%s", v.host);
	snprintf(m->vm, sizeof m->vm, "%s", vm_find(view, m->unit, m->domain)->id);
	if (m->cancel)
		return on_its_host(m, "cancel") == EX_DONE ? EX_DONE : EX_FAILED;
	read_wishes(m);
	int rc = choose(m, status, view, wish);
	return rc >= 0 ? rc : check_cluster(m, view);
}

static int move(struct move *m, const char *wish)
{
	struct vt_kv status;
	struct vt_fail fail = {0};
	struct watch w = {.v.state = VT_VM_UNASKED};
	int rc = m->cancel ? daemon_ask("status", m->unit, NULL, 0, STATUS_MS, &status, &fail)
			   : ask_status(m, &status, &fail);
	if (rc != 0)
		return vt_command_error(m->cmd, ask_exit_code(rc), "%s: %s", m->unit, fail.text);
	struct pacemaker_view *view = pacemaker_ask(PACEMAKER_PATIENT_MS, NULL);
	if (!view)
		return refuse(m, "Pacemaker does not answer on this host", "pcs cluster start");
	rc = prepare(m, &status, view, wish);
	free(view);
	if (rc >= 0 || (rc = try_live(m, &status)) >= 0)
		return rc;
	rc = constrain(m, false);
	if (rc != EX_DONE && m->restart)
		on_its_host(m, "interrupt");
	if (rc != EX_DONE)
		return rc;
	bool there = wait_until_there(m, &w);
	rc = constrain(m, true);
	return there ? rc : tell_failure(m, &w);
}

int move_command(const struct vt_call *call)
{
	struct move m = {.cmd = call->cmd};
	m.live = vt_given(call, "live");
	m.restart = vt_given(call, "restart");
	m.cancel = vt_given(call, "cancel");
	const char *wish = call->argument[1];
	const char *unit = call->unit;
	if (m.live + m.restart + m.cancel > 1)
		return vt_command_error(call->cmd, EX_BAD_USAGE,
					"give only one of --live, --restart and --cancel");
	m.unit = unit;
	snprintf(m.mirror, sizeof m.mirror, "%s-mirror", unit);
	snprintf(m.clone, sizeof m.clone, "%s-mirror-clone", unit);
	return move(&m, wish);
}

const char move_help[] =
    "Usage: vmtwin move UNIT [HOST] [--live | --restart | --cancel]\n\n"
    "Moves the VM to HOST (default: the other host), and returns when it runs there. Its\n"
    "guest keeps running if that is possible (see vmtwin status); else it is shut down and\n"
    "started again. A live move that fails, or that Ctrl-C cancels, leaves the guest running\n"
    "where it was. What is in a group with the VM, or tied to it, goes along.\n"
    "The move is refused, and nothing is changed, if that host's copy is not up to date, if\n"
    "it is not ready to run the VM, or if another VM or process has the unit's files open.\n\n"
    "  --live      refuse if the VM cannot move live\n"
    "  --restart   move it by a shutdown and a start\n"
    "  --cancel    cancel the live move that another vmtwin command has begun\n\n"
    "Exit codes: 0 it runs there, 1 refused or failed, 3 vmtwind does not run, 4 no such\n"
    "unit or no answer, 64 wrong usage.\n";
