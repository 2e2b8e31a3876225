// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/ready/cluster.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "base/ready/versions.h"
#include "crm-config/plan/cluster/parts.h"
#include "cluster/pacemaker/forecast.h"
#include "cluster/pacemaker/verdict.h"

#define SWITCH_MS 2000 /* that a power switch takes */
#define START_MS 2000  /* from the fencing to a QEMU that runs */

static bool is_online(const struct pacemaker_state *v, const char *host)
{
	const struct pacemaker_node *n = pacemaker_node(v, host);
	return n && n->online;
}

/* Records the errors that the cluster check finds in fencing, devices and quorum. */
static void check_configuration(const struct ready_cluster *c, struct vt_ready *out)
{
	g_autofree struct findings *found = g_new0(struct findings, 1);
	config_check_fencing(c->facts, found);
	config_check_devices(c->facts, found);
	config_check_quorum(c->facts, found);
	for (const struct finding *f = found->list; f < found->list + found->count; f++)
		if (f->severity == FINDING_ERROR)
			vt_ready_note(out, VT_READY_NO, VT_READY_CLUSTER,
				      f->command[0] ? f->command : "vmtwin check", "%.*s",
				      f->fault_len, f->text);
}

/* Returns the failure for which the device is stopped, or NULL if it runs or is about to. */
static const struct pacemaker_failure *failure_of(const struct pacemaker_state *v,
						  const char *device)
{
	const struct pacemaker_failure *found = NULL;
	for (const struct pacemaker_resource *r = v->resource; r < v->resource + v->resources; r++)
		if (strcmp(r->id, device) == 0 && r->node[0] && !r->failed)
			return NULL;
	for (const struct pacemaker_failure *f = v->failure; f < v->failure + v->failures; f++)
		if (strcmp(f->rsc, device) == 0)
			found = f;
	return found;
}

/* Pacemaker forgets a failure before it tries a device again, and a dead BMC takes long to fail. */
static bool is_being_tried(const struct pacemaker_state *v, const struct config_device *d)
{
	for (const struct pacemaker_resource *r = v->resource; r < v->resource + v->resources; r++)
		if (strcmp(r->id, d->id) == 0 && strcmp(r->pending, "Starting") == 0)
			return config_dies_with_host(d);
	return false;
}

static int rank(const struct config_device *d)
{
	if (config_dies_with_host(d))
		return 0;
	if (d->vmtwin)
		return 1;
	return 2;
}

/*
 * Returns the device that would fence the peer, or NULL if none works. A power strip comes first,
 * and a BMC last, because it may have no power then.
 */
static const struct config_device *check_devices(const struct ready_cluster *c,
						 struct vt_ready *out)
{
	const struct config_cib *cib = c->facts->cib;
	const struct config_device *best = NULL, *failed = NULL;
	struct vt_ready broken = {.state = VT_READY_YES};
	char command[CONFIG_ID_MAX + 32];
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++) {
		if ((!d->disabled && !config_device_used(c->facts, d)) ||
		    !config_device_covers(d, c->peer) || !config_device_allowed(cib, d, c->self))
			continue;
		const struct pacemaker_failure *f = failure_of(c->now, d->id);
		VT_SHELL_TO(command, sizeof command, "pcs", "stonith",
			    d->disabled ? "enable" : "cleanup", d->id);
		if (!d->disabled &&
		    (f || is_being_tried(c->now, d) || (d->vmtwin && c->twin_problem[0])))
			failed = d;
		if (d->disabled)
			vt_ready_note(&broken, VT_READY_NO, VT_READY_CLUSTER, command,
				      "%s could not fence %s: the device %s is disabled", c->self,
				      c->peer, d->id);
		else if (d->vmtwin && c->twin_problem[0])
			vt_ready_note(&broken, VT_READY_NO, VT_READY_CLUSTER, "",
				      "%s could not fence %s: %s", c->self, c->peer,
				      c->twin_problem);
		else if (f)
			vt_ready_note(&broken, VT_READY_NO, VT_READY_CLUSTER, command,
				      "%s could not fence %s: %s of the device %s failed on %s "
				      "(%s); repair the device first",
				      c->self, c->peer, f->task, d->id, f->node, f->reason);
		else if (is_being_tried(c->now, d))
			vt_ready_note(&broken, VT_READY_NO, VT_READY_CLUSTER, "",
				      "%s could not fence %s: the device %s has not answered yet",
				      c->self, c->peer, d->id);
		else if (!best || rank(d) > rank(best))
			best = d;
	}
	/* A site that has more than BMCs promises to survive a pulled plug. */
	if (!best || (config_dies_with_host(best) && !config_bmc_only(c->facts, c->peer)))
		vt_ready_merge(out, &broken);
	else if (failed)
		snprintf(out->failed_device, sizeof out->failed_device, "%.63s", failed->id);
	return best;
}

static void check_bmc(const struct ready_cluster *c, struct vt_ready *out)
{
	const struct config_device *d = config_unproven_bmc(c->facts, c->peer);
	if (d)
		vt_ready_note(out, VT_READY_DOUBT, VT_READY_UNTESTED, "vmtwin setup",
			      "nothing shows that the BMC at %s belongs to %s, so a fencing may "
			      "switch off another machine",
			      d->address, c->peer);
}

static void check_votes(const struct ready_cluster *c, struct vt_ready *out)
{
	const struct config_corosync *conf = c->facts->corosync;
	if (c->witness_problem[0])
		vt_ready_note(out, VT_READY_NO, VT_READY_CLUSTER, "",
			      "without %s, %s would stop its VMs: its witness is %s", c->peer,
			      c->self, c->witness_problem);
	if (c->votes_left >= c->quorum)
		return;
	if (conf->device)
		vt_ready_note(out, VT_READY_NO, VT_READY_CLUSTER,
			      "systemctl restart corosync-qdevice",
			      "without %s, %s would have no quorum: the quorum device gives no "
			      "vote; make sure that corosync-qnetd runs on %s and can be reached",
			      c->peer, c->self, conf->device_host);
	else
		vt_ready_note(out, VT_READY_NO, VT_READY_CLUSTER, "",
			      "without %s, %s would have no quorum: %u of the %u votes that it "
			      "needs; start the cluster's other hosts, or add a quorum device",
			      c->peer, c->self, c->votes_left, c->quorum);
}

static uint64_t delay_ms(const struct config_device *d, const char *host)
{
	uint64_t base_ms = config_device_base_ms(d, host);
	return d->delay_max_ms > base_ms ? (base_ms + d->delay_max_ms) / 2 : base_ms;
}

/* Returns how long Pacemaker tries BMCs that have no power. */
static uint64_t in_vain_ms(const struct ready_cluster *c)
{
	const struct config_cib *cib = c->facts->cib;
	uint64_t ms = 0;
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++)
		if (config_dies_with_host(d) && !d->delayed &&
		    config_used_against(c->facts, d, c->peer))
			ms += delay_ms(d, c->peer) +
			      (d->reboot_ms ? d->reboot_ms : cib->stonith_timeout_ms);
	return ms;
}

/* The dead host has the VM, and so the higher priority: its fencing is delayed. */
static long takeover_s(const struct ready_cluster *c, const struct config_device *d)
{
	const struct config_facts *f = c->facts;
	struct vt_cluster_timing t = config_corosync_timing(f->corosync);
	uint64_t asked_ms = f->cib->priority_delay_ms +
			    (config_dies_with_host(d) ? 0 : in_vain_ms(c)) + delay_ms(d, c->peer) +
			    d->delay_ms;
	uint64_t fence_ms = asked_ms + SWITCH_MS;
	if (d->vmtwin) { /* its wait begins with the loss, and runs while a BMC is tried */
		fence_ms =
		    c->twin_ms ? c->twin_ms : vt_timing_fence_ms(&t, config_longest_lease_ms(f));
		fence_ms = asked_ms > fence_ms ? asked_ms : fence_ms;
	}
	return (long)((t.token_ms + t.consensus_ms + fence_ms + START_MS + 500) / 1000);
}

void ready_check_survival(const struct ready_cluster *c, struct vt_ready *out)
{
	const struct pacemaker_node *peer = pacemaker_node(c->now, c->peer);
	struct vt_ready found = {.state = VT_READY_UNREPORTED};
	out->bmc_only = config_bmc_only(c->facts, c->peer);
	if (c->too_old && strcmp(c->now->leader_of_mixed, c->peer) == 0) /* its CIB is stale */
		vt_ready_note(out, VT_READY_NO, VT_READY_HOST, "", VT_TOO_OLD("%s"), c->self);
	if (!peer || (!peer->online && !peer->unclean))
		return; /* the peer is already gone */
	check_votes(c, &found);
	const struct config_device *device = check_devices(c, &found);
	check_configuration(c, &found);
	check_bmc(c, &found);
	/* If the peer is offline, the takeover is under way, and only its duration is of use. */
	if (peer->online)
		vt_ready_merge(out, &found);
	if (device)
		out->takeover_s = takeover_s(c, device);
}

/* `vmtwin status` already explains why a VM is off, and a VM that runs here need not come. */
bool ready_would_start_here(const struct ready_cluster *c, const struct vt_unitconf *u)
{
	const struct pacemaker_resource *vm = vm_find(c->now, u->name, u->domain);
	return vm && !vm->disabled && strcmp(vm->node, c->self) != 0 && is_online(c->now, c->peer);
}

bool ready_check_place(const struct ready_cluster *c, const struct vt_unitconf *u,
		       struct vt_ready *out)
{
	char command[VT_UNIT_NAME_MAX + 32];
	struct vm_cause cause;
	const struct pacemaker_resource *vm = vm_find(c->now, u->name, u->domain);
	out->manual = u->manual_failover;
	VT_SHELL_TO(command, sizeof command, "vmtwin", "protect", u->name);
	if (!vm) {
		vt_ready_note(out, VT_READY_NO, VT_READY_PLACE, command,
			      "the cluster has no resource for the VM, and does not start it");
		return true;
	}
	if (!ready_would_start_here(c, u))
		return true;
	/* The forecast is made from a CIB that was read a moment before the state. */
	const struct pacemaker_resource *earlier =
	    c->then ? vm_find(c->then, u->name, u->domain) : NULL;
	if (earlier && earlier->disabled)
		return true;
	if (!c->then) {
		vt_ready_note(out, VT_READY_DOUBT, VT_READY_PLACE,
			      "crm_simulate --live-check --simulate",
			      "crm_simulate on %s can't tell where the cluster would start the VM",
			      c->self);
	} else if (!forecast_runs_on(c->then, vm->id, c->self)) {
		bool found = vm_host_cause(c->now, u->name, vm, c->self, &cause);
		vt_ready_note(out, VT_READY_NO, VT_READY_PLACE, cause.command,
			      "the cluster would not start the VM on %s: %s", c->self, cause.text);
		return found;
	}
	return true;
}
