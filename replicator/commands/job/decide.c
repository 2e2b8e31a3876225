// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/decide.h"

#include <string.h>

#include "cluster/pacemaker/verdict.h"

static bool is(const char *a, const char *b)
{
	return strcmp(a, b) == 0;
}

/* Returns the index of the host in unit->host. */
static int side(const struct status_unit *unit, const char *host)
{
	return is(unit->host[1].name, host);
}

static bool is_mirror_of(const struct pacemaker_resource *r, const char *unit)
{
	size_t len = strlen(unit);
	return strncmp(r->id, unit, len) == 0 && is(r->id + len, "-mirror");
}

bool job_role_is_on(const struct status_unit *unit, const char *host)
{
	int there = side(unit, host);
	return status_is_primary(&unit->host[there]) && !status_is_primary(&unit->host[!there]);
}

bool job_is_colocated(const struct pacemaker_state *crm, const char *vm, const char *clone)
{
	for (const struct pacemaker_dependency *t = crm->dependency;
	     t < crm->dependency + crm->dependencies; t++)
		if (t->together && (is(t->rsc, vm) || is(t->rsc, clone)) !=
				       (is(t->needs, vm) || is(t->needs, clone)))
			return true;
	return false;
}

bool job_vm_stays_off(const struct status_unit *unit, const struct pacemaker_state *crm)
{
	const struct pacemaker_resource *vm = vm_find(crm, unit->name, unit->domain);
	return unit->vm.state == VT_VM_OFF && !unit->vm.stray && vm && vm->disabled;
}

bool job_is_in_service(const struct pacemaker_state *crm, const char *host)
{
	const struct pacemaker_node *node = pacemaker_node(crm, host);
	return node && node->online && !node->unclean && !node->standby && !node->maintenance;
}

const char *job_active_resource_on(const struct pacemaker_state *crm, const char *host)
{
	for (unsigned i = 0; i < crm->resources; i++)
		if (is(crm->resource[i].node, host))
			return crm->resource[i].id;
	return NULL;
}

/* ---- may the VM go there --------------------------------------------------------------------- */

static bool no(char why[VT_ADVICE_MAX], const char *text, const char *command)
{
	vt_advice_line(why, VT_ADVICE_MAX, &(struct vt_advice){.text = text, .command = command});
	return false;
}

static bool is_managed(const struct status_unit *unit, const struct pacemaker_state *crm,
		       char why[VT_ADVICE_MAX])
{
	static const char text[] =
	    "the cluster does not manage the VM or its mirror at present, so it cannot move them";
	const struct pacemaker_resource *vm = vm_find(crm, unit->name, unit->domain);
	if (crm->maintenance)
		return no(why, text, "pcs property set maintenance-mode=false");
	for (unsigned i = 0; i < crm->resources; i++) {
		const struct pacemaker_resource *r = &crm->resource[i];
		if (!r->managed && (r == vm || is_mirror_of(r, unit->name)))
			return no(why, text, VT_SHELL("pcs", "resource", "manage", r->id));
	}
	return true;
}

static bool has_copy(const struct status_unit *unit, const struct pacemaker_state *crm,
		     const struct status_host *to, char why[VT_ADVICE_MAX])
{
	struct vm_cause cause;
	if (to->state == VT_MIRROR_SECOND && to->uptodate == 1 && job_is_in_service(crm, to->name))
		return true;
	if (vm_mirror_cause(crm, unit->name, to->name, &cause))
		return no(why, cause.text, cause.command);
	vt_message(why, VT_ADVICE_MAX,
		   "the copy on %s is not up to date; the VM can move when `vmtwin status` shows "
		   "that host as SECOND and green",
		   to->name);
	return false;
}

/*
 * Readiness that is only in doubt does not prevent a move. Fencing, quorum and placement are judged
 * for the loss of the other host, so they matter only if that host may be switched off.
 */
static bool is_ready(const struct status_host *from, const struct status_host *to, bool alone,
		     char why[VT_ADVICE_MAX])
{
	char line[VT_READY_LINE];
	bool astray = from->ready.state == VT_READY_NO && from->ready.cause == VT_READY_DATA;
	const struct status_host *h = astray ? from : to;
	if (h->ready.state == VT_READY_NO && (alone || h->ready.cause >= VT_READY_HOST))
		vt_message(why, VT_ADVICE_MAX, "it could not be started on %s: %s", to->name,
			   vt_ready_line(&h->ready, h->name, line));
	else if (from->users[0])
		vt_message(why, VT_ADVICE_MAX, "on %s, %s", from->name, from->users);
	else
		return true;
	return false;
}

bool job_may_move(const struct status_unit *unit, const struct pacemaker_state *crm,
		  const struct job_route *route, char why[VT_ADVICE_MAX])
{
	const struct status_vm *vm = &unit->vm;
	int to = side(unit, route->to);
	bool fit = route->restart ? status_vm_is_up(unit)
				  : vm->state == VT_VM_RUNNING && !vm->cause_unreported;
	if (vm->stray || (!fit && !route->any_state)) {
		const struct vt_advice advice =
		    {.text = vm->text[0] ? vm->text : "the VM is being started or stopped",
		     .command = vm->cause_unreported
				    ? VT_SHELL("vmtwin", "move", unit->name, "--restart")
				    : vm->command,
		     .host = vm->conditions ? vm->condition->host : NULL};
		vt_advice_line(why, VT_ADVICE_MAX, &advice);
		return false;
	}
	if (!is_managed(unit, crm, why))
		return false;
	if (job_role_is_on(unit, route->to)) /* Pacemaker only has to follow an earlier move */
		return true;
	return has_copy(unit, crm, &unit->host[to], why) &&
	       is_ready(&unit->host[!to], &unit->host[to], route->alone, why);
}

/* ---- is the goal reached --------------------------------------------------------------------- */

bool job_is_promoted(const struct pacemaker_state *crm, const char *unit, const char *host)
{
	for (unsigned i = 0; i < crm->resources; i++) {
		const struct pacemaker_resource *r = &crm->resource[i];
		if (r->promoted && is_mirror_of(r, unit) && is(r->node, host))
			return true;
	}
	return false;
}

/*
 * While Pacemaker follows a live move, it shows the VM on either host or on none. So only the
 * mirror's role proves that the VM is back.
 */
static enum job_outcome judge_move(struct job_aim *aim, const struct status_unit *unit,
				   const struct pacemaker_state *crm)
{
	const struct pacemaker_resource *vm = vm_find(crm, unit->name, unit->domain);
	const struct pacemaker_node *node = pacemaker_node(crm, aim->host);
	bool up = status_vm_is_up(unit) && !unit->vm.stray, off = unit->vm.state == VT_VM_OFF;
	bool there = is(unit->vm.host, aim->host);
	bool stays_off = aim->stays_off && job_vm_stays_off(unit, crm);
	bool has_arrived = stays_off ? job_role_is_on(unit, aim->host) : up && there;
	if (has_arrived && job_is_promoted(crm, unit->name, aim->host))
		return JOB_REACHED;
	aim->left |= off || job_role_is_on(unit, aim->host);
	bool back = aim->left && up && !there && job_role_is_on(unit, unit->vm.host);
	bool unwanted = !vm || (off && vm->disabled && !stays_off) || !node || node->standby;
	return back || unwanted ? JOB_MISSED : JOB_PENDING;
}

static bool is_green(const struct status_unit *unit, int host)
{
	struct status_unit rest = *unit;
	if (vt_ready_is_only_untested(&rest.host[host].ready))
		rest.host[host].ready.state = VT_READY_YES;
	return status_colour_shown(&rest, host) == VT_GREEN;
}

static bool is_reached(enum job_goal goal, const struct status_unit *unit)
{
	bool runs = unit->vm.state == VT_VM_RUNNING && !unit->vm.stray,
	     off = unit->vm.state == VT_VM_OFF;
	if (goal != JOB_GREEN)
		return goal == JOB_RUNS ? runs : off;
	/* A VM that is off although it should run makes its host red. */
	return (runs || off) && is_green(unit, 0) && is_green(unit, 1);
}

enum job_outcome job_evaluate_goal(struct job_aim *aim, const struct status_unit *unit,
				   const struct pacemaker_state *crm)
{
	if (aim->goal == JOB_HOST_EMPTY)
		return job_active_resource_on(crm, aim->host) ? JOB_PENDING : JOB_REACHED;
	if (!unit)
		return JOB_PENDING;
	if (aim->goal != JOB_VM_ON_HOST && is_reached(aim->goal, unit))
		return JOB_REACHED;
	if (unit->vm.wait == STATUS_WAIT_FAILED)
		return JOB_MISSED;
	if (aim->goal == JOB_VM_ON_HOST)
		return judge_move(aim, unit, crm);
	return JOB_PENDING;
}
