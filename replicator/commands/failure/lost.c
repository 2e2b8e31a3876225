// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/failure/lost.h"

#include <glib.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/paths.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "cluster/pacemaker/ask.h"

#define STARTING_POLLS 60
#define IDLE_TIMEOUT_MS 90000 /* while nothing is under way */
#define LIMIT_MS (30 * 60 * 1000)

struct lost {
	const char *host;
	struct status_sample site;
	/* Whether Pacemaker has answered the last poll, and had a coordinator. */
	bool answers, coordinator;
	unsigned units;
	struct lost_unit unit[VT_UNITS_MAX];
};

static enum exit_code refresh_site(struct lost *l)
{
	struct vt_fail fail = {};
	int rc = status_inspect_mirrors(&l->site, "", &fail);
	if (rc < 0)
		return vt_error(ask_exit_code(rc), "%s", fail.text);
	g_autofree struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, &fail);
	if (!crm && fail.code == PACEMAKER_LATE)
		return vt_error(EX_FAILED, "%s; run this command again", fail.text);
	l->answers = crm != NULL;
	l->coordinator = crm && crm->coordinator;
	if (crm)
		status_inspect_vms(&l->site, crm);
	return EX_DONE;
}

/*
 * Waits until Pacemaker has a coordinator, without which no fencing is recorded. Then checks that
 * the host is silent.
 */
static enum exit_code check(struct lost *l)
{
	enum exit_code code = refresh_site(l);
	for (int i = 0; code == EX_DONE && !l->coordinator && i < (l->answers ? STARTING_POLLS : 1);
	     i++) {
		if (i == 0)
			puts("waiting for the cluster on this host");
		poll(NULL, 0, LOST_POLL_MS);
		code = refresh_site(l);
	}
	if (code == EX_DONE && !l->coordinator)
		return vt_error(EX_FAILED, "the cluster does not run on this host; run `pcs "
					   "cluster start`; nothing was changed");
	if (code != EX_DONE)
		return code;
	return lost_check_silent(l->host, &l->site.list);
}

static void plan(struct lost *l)
{
	const struct status_list *list = &l->site.list;
	printf("%s does not answer. Without it:\n\n", l->host);
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (strcmp(u->host[1].name, l->host) == 0)
			l->unit[l->units++] = lost_plan_unit(u);
	printf("\nMake sure that %s is off. If it is only cut off, both hosts will run the same "
	       "VMs, and\nyou will have to give up what one of them writes.\n\n",
	       l->host);
}

static void record(const struct lost *l)
{
	char path[sizeof VT_LOG_DIR + VT_UNIT_NAME_MAX + 8], text[VT_HOST_NAME_MAX + 64];
	snprintf(text, sizeof text, "the operator says that %s is off", l->host);
	for (const struct lost_unit *u = l->unit; u < l->unit + l->units; u++) {
		snprintf(path, sizeof path, VT_LOG_DIR "/%.*s.log", VT_UNIT_NAME_MAX, u->name);
		vt_unit_log_add(path, text);
	}
}

/*
 * Advances one unit. Returns true if the unit has just got its outcome, or the cluster is working
 * on it. That includes waiting for a fencing that the cluster has begun.
 */
static bool follow(struct lost *l, struct lost_unit *u)
{
	for (unsigned i = 0; u->outcome == LOST_PENDING && i < l->site.list.count; i++) {
		const struct status_unit *unit = &l->site.list.unit[i];
		if (strcmp(unit->name, u->name) != 0)
			continue;
		if (!unit->host[1].gone)
			lost_fail_unit(u,
				       VT_WORD("%s is back, so nothing more is forced", l->host));
		else
			lost_advance_unit(u, unit, &l->site.verdict[i].cause);
		return u->outcome != LOST_PENDING || unit->host[1].fencing ||
		       unit->vm.state == VT_VM_STARTING || unit->vm.state == VT_VM_STOPPING;
	}
	return false;
}

static enum exit_code bring_back(struct lost *l)
{
	uint64_t quiet_ns = vt_boottime_in_ms(IDLE_TIMEOUT_MS),
		 end_ns = vt_boottime_in_ms(LIMIT_MS);
	enum exit_code code = EX_DONE;
	while (vt_ms_until(quiet_ns) > 0 && vt_ms_until(end_ns) > 0 && refresh_site(l) == EX_DONE) {
		bool open = false;
		for (struct lost_unit *u = l->unit; u < l->unit + l->units; u++) {
			if (follow(l, u))
				quiet_ns = vt_boottime_in_ms(IDLE_TIMEOUT_MS);
			open |= u->outcome == LOST_PENDING;
		}
		if (!open)
			break;
		poll(NULL, 0, LOST_POLL_MS);
	}
	for (const struct lost_unit *u = l->unit; u < l->unit + l->units; u++) {
		if (u->outcome == LOST_PENDING)
			vt_error(EX_FAILED,
				 "%s does not run yet; `vmtwin explain %s` says why. When that is "
				 "corrected, the same command finishes the job",
				 u->name, u->name);
		if (u->outcome != LOST_DONE)
			code = EX_FAILED;
	}
	return code;
}

static enum exit_code go_on_without(struct lost *l, bool yes, bool dry_run)
{
	enum exit_code code = check(l);
	if (code != EX_DONE)
		return code;
	plan(l);
	if (dry_run) {
		puts("nothing was changed (--dry-run)");
		return EX_DONE;
	}
	code = ask_for_name("host", l->host, yes);
	if (code == EX_DONE && !yes) /* it may have booted while the question was open */
		code = check(l);
	if (code != EX_DONE)
		return code;
	record(l);
	code = lost_confirm_fenced_and_gain_quorum(l->host);
	if (code != EX_DONE)
		return code;
	return bring_back(l);
}

enum exit_code lost_command(const struct vt_call *call)
{
	static struct lost l; /* large */
	bool yes = vt_given(call, "yes");
	bool dry_run = vt_given(call, "dry-run");
	if (!vt_host_name_ok(call->argument[0], strlen(call->argument[0])))
		return vt_error(EX_BAD_USAGE, "%s", call->cmd->miscount);
	l.host = call->argument[0];
	setvbuf(stdout, NULL, _IOLBF, 0);
	return go_on_without(&l, yes, dry_run);
}

const char lost_help[] =
    "Usage: vmtwin lost HOST [--yes] [--dry-run]\n\n"
    "Run it on the host that is left, after you have made sure that HOST is off. It shows\n"
    "what each VM would lose, and asks for the host's name. Then it confirms the fencing,\n"
    "gives this host quorum, forces the copies that need it, and waits until the VMs run.\n"
    "It refuses while HOST answers. When HOST returns, it joins by itself.\n\n"
    "  --yes      do not ask; for scripts\n"
    "  --dry-run  only show what each VM would lose\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed, or a VM stays down, 3 vmtwind does not\n"
    "run, 4 no such host or no answer, 64 wrong usage.\n";
