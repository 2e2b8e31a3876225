// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Pacemaker begins no new transition while an action of the last one is under way, and a guest may
 * take a quarter of an hour to shut down. Two things must not wait for that
 * (docs/reference/FENCING-DETAILS.md):
 *
 * - the fencing of a lost host, since writes are held until then. It is asked for from here.
 * - the start of a VM that is down because its host was lost, or because it failed. The agents that
 *   wait on this host are asked to stop waiting.
 *
 * Neither is decided here. Pacemaker's scheduler is asked what it would do next (crm_simulate), so
 * quorum, maintenance mode, an orderly leave, standby and bans count exactly as they do there.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/marks/stopping.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/jobs.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/fencing/next_steps.h"
#include "cluster/master/runfile.h"
#include "cluster/master/fencing/stall.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"

#define OPTION_MAX 600

enum {
	FIRST_MS = 200,	  /* after a change: a controller that is free has asked by then */
	QUICK_MS = 500,	  /* between polls while a loss is new, or a VM of a lost host may wait */
	TICK_MS = 1000,	  /* between checks whether any agent waits */
	SLOW_MS = 5000,	  /* between other polls that need Pacemaker's programs */
	NEW_MS = 10000,	  /* a loss is new for so long: an election has ended by then */
	AGAIN_MS = 10000, /* after a fencing that failed */
	/* a VM must be seen waiting for so long: its promotion may be under way */
	CERTAIN_MS = 2000,
	TAKEOVER_MS = 120000, /* after a fencing, a VM that is to be started is the lost host's */
	PROGRAM_MS = 20000,
	OUTPUT_MAX = 16 << 20, /* a longer graph is cut: what is in the rest is not seen */
};

static void on_due(void *data);

static void schedule_poll(struct master *m, unsigned ms)
{
	m->stall.polling = false;
	master_timer(m, &m->stall.timer, ms, m, on_due);
}

static uint64_t age_ms(uint64_t since_ns)
{
	return (vt_boottime_ns() - since_ns) / VT_NS_PER_MS;
}

/*
 * Returns what a program has written to vmtwind.NAME, or "" if nothing. The caller frees it.
 * Returns NULL if out of memory.
 */
static char *take_output(const struct master *m, const char *name)
{
	char *text = malloc(OUTPUT_MAX); /* only what is read gets memory */
	if (text && !master_run_read(m, name, text, OUTPUT_MAX))
		text[0] = '\0';
	master_run_remove(m, name);
	return text;
}

static const char *output_option(const struct master *m, const char *option, const char *name,
				 char out[OPTION_MAX])
{
	master_run_remove(m, name);
	snprintf(out, OPTION_MAX, "%s=%s/vmtwind.%s", option, m->run_dir, name);
	return out;
}

/* ---- a lost host ----------------------------------------------------------------------------- */

static bool needs_poll(const struct master *m, unsigned place)
{
	const struct master_absence *a = &m->stall.absence[place];
	const struct vt_fence_node *fencing =
	    vt_fence_find(&m->watcher.snap, m->nodes.node[place].name);
	return m->ready && m->quorate && a->since_ns && !a->settled && !m->stall.asking &&
	       m->watcher.snap.known && !(fencing && fencing->pending) &&
	       vt_boottime_ns() >= a->next_ns;
}

static void on_fenced(struct master *m, void *arg, int result)
{
	struct master_absence *a = arg;
	m->stall.asking = false;
	a->next_ns = vt_boottime_in_ms(a->since_ns ? AGAIN_MS : 0);
	if (result != 0)
		vt_log(VT_ERR, NULL,
		       "the fencing of the lost host failed (result %d): see 'stonith_admin "
		       "--history \"*\" --verbose' and the log of pacemaker-fenced",
		       result);
	master_fence_ask(m);
}

/*
 * The tolerance keeps the fencer from repeating a fencing that anyone has done since the host left.
 */
static void ask_fencing(struct master *m, struct master_absence *a,
			const struct master_next_fencing *f)
{
	const struct master_fence_order order = {
	    .node = f->node,
	    .off = f->off,
	    .timeout_s = f->timeout_s,
	    .tolerance_s = (unsigned)(age_ms(a->since_ns) / 1000) + 1,
	};
	a->next_ns = vt_boottime_in_ms(AGAIN_MS);
	m->stall.asking = master_fence_run(m, &order, on_fenced, a) == 0;
	master_log_to_units(m, f->node,
			    "%s has left the cluster, and Pacemaker still waits for another "
			    "action: vmtwind asks for the fencing",
			    f->node);
}

/*
 * The delay is waited here, not by the fencer: a request can't be taken back, and the host may
 * return. It counts from the loss, so that the other side has the head start that it would have.
 */
static void judge_absence(struct master *m, unsigned place, const char *graph)
{
	struct master_absence *a = &m->stall.absence[place];
	struct master_next_fencing f;
	if (!m->ready || !master_refresh_quorum(m) || !needs_poll(m, place) ||
	    a->since_ns > m->stall.begun_ns)
		return; /* the answer is about another state */
	if (master_next_fences(graph, m->nodes.node[place].id, &f)) {
		a->unclean = true;
		a->next_ns = a->since_ns + f.delay_s * 1000ull * VT_NS_PER_MS;
		if (vt_boottime_ns() >= a->next_ns)
			ask_fencing(m, a, &f);
	} else if (age_ms(a->since_ns) >= NEW_MS) {
		if (!a->logged)
			vt_log(VT_NOTICE, NULL,
			       "%s is not in the cluster, but Pacemaker would not fence it now; "
			       "vmtwind does not ask for it either",
			       m->nodes.node[place].name);
		a->logged = true;
		a->next_ns = vt_boottime_in_ms(SLOW_MS);
	}
}

/* ---- a VM that waits ------------------------------------------------------------------------- */

static bool is_orphan(const struct master_unit *unit)
{
	return unit->orphaned_ns && age_ms(unit->orphaned_ns) < TAKEOVER_MS;
}

/* An agent that waits as part of a takeover (start_delay) is not in its way. */
static bool may_be_in_the_way(const struct master_unit *unit)
{
	return !is_orphan(unit) && vt_agent_waits(unit->m->run_dir, unit->name);
}

/*
 * Returns true if the unit's VM is down unintentionally, and only a new transition would start it.
 */
static bool vm_waits(const struct master_unit *unit, const char *graph, const char *report)
{
	char id[MASTER_NEXT_ID];
	if (!master_next_starts_vm(graph, unit->name, id) || master_next_is_stopping(report, id))
		return false;
	return is_orphan(unit) || master_next_has_failed(report, id) ||
	       master_next_has_failed(report, unit->rsc);
}

static void expedite(const struct master_unit *slow)
{
	char why[VT_EXPEDITE_TEXT] = "";
	for (const struct master_unit *unit = slow->m->units; unit && !why[0]; unit = unit->next) {
		if (unit == slow || !unit->waits_ns || age_ms(unit->waits_ns) < CERTAIN_MS)
			continue;
		snprintf(why, sizeof why,
			 "VM %s is down because %s %s, and Pacemaker can't start it before this "
			 "action has ended",
			 unit->name, is_orphan(unit) ? unit->peer_name : "it",
			 is_orphan(unit) ? "was lost" : "has failed");
	}
	vt_agent_expedite(slow->m->run_dir, slow->name, why);
}

/* As long as a fencing is outstanding, no VM would be started a moment earlier. A host that is back
 * joins slowly while the transition lasts: what was seen before it came still holds. */
static void judge_waits(struct master *m, const char *graph, const char *report)
{
	struct master_next_fencing f;
	bool unfenced = master_next_fences(graph, 0, &f), soon = false;
	bool joins = master_next_node_joins(report);
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		bool waits = !unfenced && vm_waits(unit, graph, report);
		if (waits && !unit->waits_ns)
			unit->waits_ns = vt_boottime_ns();
		else if (!waits && !joins)
			unit->waits_ns = 0;
		soon |= unit->waits_ns && age_ms(unit->waits_ns) < CERTAIN_MS;
		soon |= unit->orphaned_ns && age_ms(unit->orphaned_ns) < NEW_MS;
	}
	for (const struct master_unit *unit = m->units; unit; unit = unit->next)
		if (may_be_in_the_way(unit))
			expedite(unit);
	m->stall.waits_next_ns = vt_boottime_in_ms(soon ? QUICK_MS : SLOW_MS);
}

/* Returns false if no agent waits here, or it is too early to poll again. */
static bool waits_need_poll(struct master *m)
{
	for (const struct master_unit *unit = m->units; unit && m->unit_count > 1;
	     unit = unit->next)
		if (may_be_in_the_way(unit))
			return vt_boottime_ns() >= m->stall.waits_next_ns;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		unit->waits_ns = 0;
	return false;
}

/* ---- asking Pacemaker ------------------------------------------------------------------------ */

static void schedule_next_poll(struct master *m)
{
	bool absent = false;
	for (unsigned i = 0; i < m->nodes.count; i++)
		absent |= m->stall.absence[i].since_ns && !m->stall.absence[i].settled;
	schedule_poll(m, absent ? FIRST_MS : TICK_MS);
}

static void on_simulated(struct master *m, void *, int result)
{
	char *graph = take_output(m, "graph"), *report = take_output(m, "report");
	bool usable = result == 0 && graph && report;
	if (usable) {
		for (unsigned i = 0; m->stall.stuck && i < m->nodes.count; i++)
			judge_absence(m, i, graph);
		judge_waits(m, graph, report);
		schedule_next_poll(m);
	} else {
		if (!m->stall.failure_logged)
			vt_log(VT_WARN, NULL,
			       "%s --live-check failed (result %d): until it works, a lost host "
			       "and its VMs wait for the action that Pacemaker is busy with",
			       CRM_SIMULATE, result);
		schedule_poll(m, SLOW_MS);
	}
	m->stall.failure_logged = !usable;
	free(graph);
	free(report);
}

static void simulate(struct master *m, bool stuck)
{
	char graph[OPTION_MAX], report[OPTION_MAX];
	m->stall.stuck = stuck;
	if (!stuck && !waits_need_poll(m)) {
		schedule_next_poll(m);
		return;
	}
	const char *argv[] = {CRM_SIMULATE,
			      "--live-check",
			      "--run",
			      "--output-as=xml",
			      output_option(m, "--output-to", "report", report),
			      output_option(m, "--save-graph", "graph", graph),
			      NULL};
	int rc = master_job_start(m, argv, PROGRAM_MS, on_simulated, NULL);
	if (rc < 0)
		on_simulated(m, NULL, rc);
}

/*
 * A controller that is not the DC leaves the fencing to that one. The DC waits for the action in
 * whichever state the loss, or a host that joins, has taken it to. If it only passes through that
 * state, its own request is there before our scheduler has answered; after an election it may not.
 */
static bool may_be_stuck(const char *state, bool elected)
{
	return strstr(state, "S_TRANSITION_ENGINE") || strstr(state, "S_POLICY_ENGINE") ||
	       (elected && (strstr(state, "S_INTEGRATION") || strstr(state, "S_FINALIZE_JOIN")));
}

static void on_controller(struct master *m, void *, int result)
{
	char state[1024] = "";
	bool stuck = false;
	if (result == 0)
		master_run_read(m, "controller", state, sizeof state);
	master_run_remove(m, "controller");
	for (unsigned i = 0; i < m->nodes.count; i++) {
		struct master_absence *a = &m->stall.absence[i];
		if (!needs_poll(m, i))
			continue;
		bool old = age_ms(a->since_ns) >= NEW_MS;
		if (may_be_stuck(state, old))
			stuck = true;
		else if (old && strstr(state, "S_IDLE"))
			a->settled = true;
		else
			a->next_ns = vt_boottime_in_ms(old ? SLOW_MS : QUICK_MS);
	}
	simulate(m, stuck);
}

static void on_due(void *data)
{
	struct master *m = data;
	char output[OPTION_MAX];
	bool absent = false;
	m->stall.timer = 0;
	m->stall.polling = true;
	m->stall.begun_ns = vt_boottime_ns();
	for (unsigned i = 0; i < m->nodes.count; i++)
		absent |= needs_poll(m, i);
	if (!absent) {
		simulate(m, false);
		return;
	}
	const char *argv[] = {CRMADMIN, "--status", m->self_name,
			      output_option(m, "--output-to", "controller", output), NULL};
	int rc = master_job_start(m, argv, PROGRAM_MS, on_controller, NULL);
	if (rc < 0)
		on_controller(m, NULL, rc);
}

/* ---- news ------------------------------------------------------------------------------------ */

static void poll_soon(struct master *m)
{
	if (!m->stall.polling)
		schedule_poll(m, FIRST_MS);
}

/* The VMs that this host does not have may have gone down with that node. */
static void note_orphans(struct master *m, const char *node)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		const char *role = unit->has_status ? vt_kv_get(&unit->status.kv, "role") : NULL;
		bool primary = role && strcmp(role, "primary") == 0;
		if (strcmp(unit->peer_name, node) == 0)
			unit->orphaned_ns = primary ? 0 : vt_boottime_ns();
	}
	m->stall.waits_next_ns = 0;
}

void master_stall_quorum(struct master *m)
{
	for (unsigned i = 0; i < m->nodes.count; i++) {
		struct master_absence *a = &m->stall.absence[i];
		bool member = master_is_member(m, m->nodes.node[i].id);
		if (member && a->unclean && !a->settled) /* the node is back before it was fenced */
			note_orphans(m, m->nodes.node[i].name);
		/* Without quorum nobody is fenced: the absence counts from its return. */
		if (member || !m->quorate)
			*a = (struct master_absence){.record = a->record};
		else if (!a->since_ns)
			a->since_ns = vt_boottime_ns();
	}
	poll_soon(m);
}

void master_stall_fenced(struct master *m)
{
	for (unsigned i = 0; m->watcher.snap.known && i < m->nodes.count; i++) {
		const char *name = m->nodes.node[i].name;
		const struct vt_fence_node *fenced = vt_fence_find(&m->watcher.snap, name);
		struct master_absence *a = &m->stall.absence[i];
		if (!fenced || fenced->record == 0 || fenced->record == a->record)
			continue;
		a->record = fenced->record;
		a->settled = a->since_ns != 0;
		note_orphans(m, name);
		poll_soon(m);
	}
}
