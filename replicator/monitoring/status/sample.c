// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/sample.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/os/clock.h"
#include "base/report/state.h"
#include "base/text/text.h"
#include "vm/running/qemu_proc.h"
#include "protocol/ipc/ask_daemon.h"
#include "protocol/ipc/client.h"
#include "cluster/pacemaker/ask.h"
#include "monitoring/status/alone.h"
#include "monitoring/status/conditions.h"
#include "monitoring/status/versions.h"

#define ANSWER_MS 5000

static int ask(const char *unit, long from, struct vt_kv *reply, struct vt_fail *fail)
{
	struct vt_kv request;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "status");
	if (unit[0])
		vt_kv_add(&request, "unit", "%s", unit);
	if (from > 0)
		vt_kv_add(&request, "from", "%ld", from);
	int rc = vt_ctl_call(&request, reply, ANSWER_MS, fail);
	if (rc < 0 || vt_kv_long(reply, "rc", 0) == 0)
		return rc;
	const char *text = vt_kv_get(reply, "text");
	return vt_fail(fail, -EREMOTEIO, "%s", text ? text : DAEMON_NO_REASON);
}

/* Without corosync vmtwind doesn't know its own host's name, and so not which one the other is. */
static void name_hosts(struct status_sample *sample)
{
	for (unsigned i = 0; i < sample->list.count; i++) {
		struct status_unit *unit = &sample->list.unit[i];
		if (unit->host[0].name[0])
			continue;
		status_find_names(unit->name, "", &sample->names[i]);
		unit->host[0].name = sample->names[i].own;
		if (sample->names[i].peer[0])
			unit->host[1].name = sample->names[i].peer;
	}
}

/* Parsing the pages costs more than fetching them, so it is skipped if they are unchanged. */
int status_inspect_mirrors(struct status_sample *sample, const char *unit, struct vt_fail *fail)
{
	long from[VT_UNITS_MAX + 1] = {};
	uint64_t before = sample->signature, signature = 0;
	unsigned pages = 0;
	sample->list.count = sample->signature = 0;
	do {
		struct vt_kv *reply = &sample->page[pages];
		int rc = ask(unit, from[pages], reply, fail);
		if (rc < 0)
			return rc;
		signature = XXH3_64bits_withSeed(reply->bytes, reply->len, signature) | 1;
		pages++;
		from[pages] = vt_kv_long(reply, "next", 0);
	} while (pages < VT_UNITS_MAX && from[pages] > from[pages - 1]);
	if (signature != before) {
		sample->reported.count = 0;
		for (unsigned i = 0; i < pages; i++)
			status_add_page(&sample->reported, &sample->page[i], (unsigned)from[i],
					unit);
	}
	sample->signature = signature;
	memcpy(&sample->list, &sample->reported,
	       offsetof(struct status_list, unit) +
		   sample->reported.count * sizeof *sample->reported.unit);
	name_hosts(sample);
	status_judge_hosts(&sample->list, NULL);
	return 0;
}

int status_ask_fresh(const char *unit, struct vt_fail *fail)
{
	struct vt_kv reply;
	return daemon_ask("status", unit, "fresh", 1, ANSWER_MS, &reply, fail);
}

void status_inspect_workers(struct status_sample *sample, const char *unit)
{
	sample->list.count = sample->signature = 0;
	status_ask_workers(sample->page, unit);
	status_add_page(&sample->list, sample->page, 0, unit);
	status_judge_hosts(&sample->list, NULL);
}

/*
 * A host on which the unit does not run reports no readiness, but Pacemaker may know the reason.
 * While the VM should run and does not, the VM's own cause takes precedence.
 */
static void judge_stopped(const struct status_list *list, const struct pacemaker_state *crm,
			  struct status_unit *unit)
{
	struct vm_cause cause;
	for (struct status_host *h = unit->host; h < unit->host + 2; h++)
		if ((h->state == VT_MIRROR_STOP || h->state == VT_MIRROR_UNKNOWN) && h->name[0] &&
		    !h->text[0] && (!unit->vm.text[0] || unit->vm.stays_off) &&
		    vm_mirror_cause(crm, unit->name, h->name, &cause) &&
		    cause.wait == VM_WAIT_OTHER) {
			status_blame_version(list, &cause);
			vt_ready_note(&h->ready, VT_READY_NO, VT_READY_PLACE, cause.command, "%s",
				      cause.text);
			if (h->gone)
				vt_ready_redirect(&h->ready, h->name, unit->host[0].name);
		}
}

static unsigned count_neighbours(const struct pacemaker_state *crm, const struct status_unit *unit)
{
	const struct pacemaker_resource *vm = vm_find(crm, unit->name, unit->domain);
	unsigned count = 0;
	for (const struct pacemaker_resource *r = crm->resource;
	     vm && vm->node[0] && r < crm->resource + crm->resources; r++)
		count += r != vm && r->kind == PACEMAKER_VM && strcmp(r->node, vm->node) == 0;
	return count;
}

/*
 * Returns true if Pacemaker is absent, and not merely slow, as it may be while it starts the VMs.
 * *known caches the answer, and must be -1 at first.
 */
static bool pacemaker_is_absent(int *known)
{
	struct vt_fail why = {};
	if (*known < 0) {
		free(pacemaker_ask(PACEMAKER_STATUS_TIMEOUT_MS, &why));
		*known = why.code != 0 && why.code != PACEMAKER_LATE;
	}
	return *known;
}

/* If only the last number of its feature set is lower, a host is online, but has a stale CIB. */
static bool is_led_by_newer(const struct status_list *list, const struct pacemaker_state *crm,
			    int host)
{
	return status_is_too_old(list, host) &&
	       strcmp(crm->leader_of_mixed, list->host[!host].name) == 0;
}

static void find_shut_out(struct status_list *list, const struct pacemaker_state *crm, int *absent)
{
	list->host[0].shut_out = false;
	list->host[1].shut_out = false;
	if (crm) {
		const struct pacemaker_node *peer = pacemaker_node(crm, list->host[1].name);
		bool absent_peer = peer && !peer->online;
		list->host[0].shut_out = is_led_by_newer(list, crm, 0);
		list->host[1].shut_out =
		    is_led_by_newer(list, crm, 1) || (absent_peer && status_is_too_old(list, 1));
		return;
	}
	/* A newer host that is gone leads no cluster. */
	bool alone = list->joined && list->count > 0 && list->unit[0].host[1].gone;
	list->host[0].shut_out =
	    !alone && status_is_too_old(list, 0) && pacemaker_is_absent(absent);
}

/*
 * Judges the VM without Pacemaker, by whether the other host reports a QEMU. Returns false if that
 * gives no verdict.
 */
static bool judge_by_peer(const struct status_list *list, const struct status_unit *unit,
			  struct vm_verdict *out)
{
	const struct status_host *peer = &unit->host[1];
	if (peer->vm_runs == 1 && !peer->gone) {
		*out = (struct vm_verdict){.state = VT_VM_RUNNING, .colour = VT_GREEN};
		snprintf(out->host, sizeof out->host, "%s", peer->name);
		return true;
	}
	*out = (struct vm_verdict){.state = VT_VM_UNKNOWN, .colour = VT_UNKNOWN};
	return list->host[0].shut_out;
}

/*
 * Judges the VM without Pacemaker, by whether this host has a QEMU. Returns false if that gives no
 * verdict.
 */
static bool judge_alone(const struct status_list *list, const struct status_unit *unit, int *absent,
			struct vm_verdict *out)
{
	if (!unit->domain[0] || !status_is_primary(&unit->host[0]))
		return judge_by_peer(list, unit, out);
	*out = (struct vm_verdict){.state = VT_VM_RUNNING, .colour = VT_GREEN};
	pid_t pid = qemu_proc_find(unit->domain);
	if (pid != 0)
		return pid > 0;
	if (!pacemaker_is_absent(absent))
		return false;
	*out = (struct vm_verdict){.state = VT_VM_OFF,
				   .colour = VT_RED,
				   .cause = {.text = "Pacemaker does not answer on this host, and "
						     "nothing else starts the VM",
					     .command = "pcs cluster start"}};
	return true;
}

/* A poll may fall between the order to start a VM and the moment when Pacemaker begins with it. */
static void give_time_to_start(long grace_ms, uint64_t *end_ns, struct vm_verdict *v)
{
	if (!v->is_due || v->colour != VT_RED) {
		*end_ns = 0;
		return;
	}
	if (!*end_ns)
		*end_ns = vt_boottime_in_ms(grace_ms);
	if (vt_boottime_ns() >= *end_ns)
		return;
	v->colour = VT_ORANGE;
	v->cause = (struct vm_cause){.text = "the cluster is about to start it"};
}

void status_inspect_vms(struct status_sample *sample, const struct pacemaker_state *crm)
{
	struct status_list *list = &sample->list;
	int absent = -1; /* Pacemaker; asked at most once for all units */
	status_judge_hosts(list, crm);
	find_shut_out(list, crm, &absent);
	for (unsigned i = 0; i < list->count; i++) {
		struct status_unit *unit = &list->unit[i];
		struct vm_verdict *v = &sample->verdict[i];
		if (list->host[0].shut_out)
			vt_ready_note(&unit->host[0].ready, VT_READY_NO, VT_READY_PLACE, "",
				      VT_TOO_OLD("%s"), list->host[0].name);
		if (crm)
			vm_judge(crm, unit->name, unit->domain, v);
		else if (!judge_alone(list, unit, &absent, v))
			continue;
		give_time_to_start(sample->start_grace_ms, &sample->grace_end_ns[i], v);
		status_blame_version(list, &v->cause);
		status_judge_vm(unit, crm, sample->is_shown, v, &sample->conditions[i]);
		if (!crm)
			continue;
		unit->neighbours = count_neighbours(crm, unit);
		judge_stopped(list, crm, unit);
	}
}

static void add_watched(struct status_backups *b, const struct json_object *unit, const char *self)
{
	struct status_backups watched;
	status_backups_take(&watched, b->unit, vt_json_get(unit, "backups"));
	for (struct status_task *t = watched.task; t < watched.task + VT_TASKS; t++)
		if (strcmp(t->host, self) == 0)
			t->host[0] = '\0'; /* it may have ended since */
	status_backups_add(b, &watched);
}

static void take_disk(struct status_disk *disk, const struct json_object *host)
{
	const struct json_object *from = vt_json_get(host, "disk");
	vt_text_line(disk->text, sizeof disk->text, vt_json_get_text(from, "text"));
	vt_text_line(disk->command, sizeof disk->command, vt_json_get_text(from, "command"));
}

void status_inspect_watch(struct status_sample *sample)
{
	struct json_object *state = vt_state_load(NULL);
	const struct json_object *units = NULL;
	if (state && vt_state_is_fresh(state, NULL))
		units = vt_json_get(state, "units");
	for (size_t i = 0; units && i < 2; i++)
		take_disk(&sample->list.host[i].disk, vt_json_at(vt_json_get(state, "hosts"), i));
	for (unsigned i = 0; i < sample->list.count; i++) {
		struct status_unit *unit = &sample->list.unit[i];
		struct status_backups *b = &sample->backups[i];
		status_backups_load(b, unit->name, unit->host[0].name);
		for (size_t u = 0; u < vt_json_count(units); u++)
			if (strcmp(vt_json_get_text(vt_json_at(units, u), "unit"), unit->name) == 0)
				add_watched(b, vt_json_at(units, u), unit->host[0].name);
		unit->backups = status_backups_exist(b) ? b : NULL;
	}
	json_object_put(state);
}
