// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/conditions.h"

#include <string.h>

#include "base/text/advice.h"
#include "base/text/domain.h"
#include "monitoring/status/missing.h"
#include "monitoring/status/jobs.h"

static struct status_condition *add(struct status_conditions *all, const char *name,
				    const char *text, const char *command)
{
	struct status_condition *c = &all->item[all->count++];
	c->name = name;
	c->host = "";
	vt_message(c->text, sizeof c->text, "%s", text);
	vt_advice_keep(c->command, sizeof c->command, command);
	return c;
}

static void describe(struct status_condition *c, enum vt_condition which, const char *detail,
		     const struct status_unit *unit, const char *uuid)
{
	const char *domain = unit->domain;
	switch (which) {
	case VT_NO_SPACE:
		vt_message(c->text, sizeof c->text,
			   "domain %s is paused until there is space for its disk on %s; free some "
			   "space for %s",
			   domain, c->host, detail);
		break;
	case VT_CRASHED:
		vt_message(c->text, sizeof c->text, "domain %s is %s; to give that up, run `%s`",
			   domain, detail, VT_SHELL("vmtwin", "restart", unit->name, "--now"));
		break;
	case VT_UNSAVED:
		vt_message(c->text, sizeof c->text,
			   "domain %s waits until %s can save its new images in %s, and then goes "
			   "on by itself; do not resume it, but see that there is space",
			   domain, c->host, detail);
		break;
	case VT_PAUSED:
	case VT_ASLEEP:
		vt_message(c->text, sizeof c->text, "domain %s is %s", domain, detail);
		VT_SHELL_TO(c->command, sizeof c->command, "virsh",
			    which == VT_ASLEEP ? "dompmwakeup" : "resume", vt_domain(uuid, domain));
		break;
	case VT_UNWATCHED:
		vt_message(c->text, sizeof c->text,
			   "libvirt (%s) does not answer on %s, so only the VM's process is "
			   "watched",
			   detail, c->host);
		vt_advice_keep(c->command, sizeof c->command,
			       "systemctl status libvirtd virtqemud");
		break;
	case VT_UNMIRRORED: /* readiness has the command */
		vt_message(c->text, sizeof c->text, "disk %s is not mirrored", detail);
		break;
	case VT_DIRTY:
		vt_message(c->text, sizeof c->text,
			   "a crash has left %s dirty. No data is lost, but the VM cannot merge a "
			   "snapshot or move live until that is repaired, which restarts it",
			   detail);
		VT_SHELL_TO(c->command, sizeof c->command, "vmtwin", "repair-disks", unit->name);
		break;
	case VT_DIRTY_FOR_PERSON:
		vt_message(c->text, sizeof c->text,
			   "a crash has left %s dirty, and vmtwin does not repair it. No data is "
			   "lost, but a merge into it would destroy some. Stop each VM that uses "
			   "it, and then run `%s` on %s. " VT_KEY_FOR_CHECK,
			   detail,
			   VT_SHELL("qemu-img", "check", "-r", "all", "-f", "qcow2", detail),
			   c->host);
		break;
	case VT_CONDITIONS:
		break;
	}
}

/* Offers a restart on the other host, which has the guest's writes and may have space. */
static void offer_restart(struct status_condition *c, const struct status_unit *unit,
			  const struct status_host *full)
{
	const struct status_host *other = &unit->host[full == unit->host];
	size_t len = strlen(c->text);
	if (other->state != VT_MIRROR_SECOND || other->uptodate != 1 || other->gone ||
	    other->ready.state == VT_READY_NO || full->ready.state == VT_READY_NO)
		return;
	vt_message(c->text + len, sizeof c->text - len,
		   ", or restart it on %s, which is like a power cut for its guest", other->name);
	VT_SHELL_TO(c->command, sizeof c->command, "vmtwin", "move", unit->name, "--restart");
}

/* Adds the conditions that the VM's agent reports. Returns true if the guest is not executing. */
static bool add_degraded(struct status_conditions *all, const struct status_unit *unit,
			 const struct vm_verdict *v)
{
	const struct status_host *h = &unit->host[strcmp(v->host, unit->host[1].name) == 0];
	bool paused = false;
	for (unsigned i = 0; i < VT_CONDITIONS; i++) {
		if (!h->conditions.detail[i][0])
			continue;
		struct status_condition *c = add(all, vt_condition_names[i], "", "");
		c->host = h->name;
		describe(c, i, h->conditions.detail[i], unit, h->vm_uuid);
		if (i == VT_NO_SPACE)
			offer_restart(c, unit, h);
		if (h->gone)
			c->command[0] = '\0';
		paused = paused || i <= VT_ASLEEP;
	}
	return paused;
}

/*
 * Adds the cluster's cause. A missing host comes before the agent's conditions; other causes, such
 * as a forgotten ban, come after them.
 */
static void add_cluster(struct status_conditions *all, const struct vm_cause *cause, bool waits,
			const char *here)
{
	struct status_condition c =
	    *add(all, waits ? "waits" : "cluster", cause->text, cause->command);
	if (!waits)
		return;
	c.host = here;
	memmove(all->item + 1, all->item, (all->count - 1) * sizeof c);
	all->item[0] = c;
}

/*
 * Pacemaker does not monitor a VM that it keeps off, so it misses `virsh start`. The command that
 * lets the cluster start the VM also makes it adopt the running one.
 */
static bool add_stray(struct status_conditions *all, struct status_unit *unit, struct vm_verdict *v)
{
	int host = unit->host[0].vm_runs != 1;
	const struct status_host *h = &unit->host[host];
	if (!v->kept_off || h->vm_runs != 1 || h->gone)
		return false;
	struct status_condition *c = add(all, "stray", "", v->cause.command);
	vt_message(c->text, sizeof c->text,
		   "domain %s was started on %s past the cluster, which does not watch it and "
		   "would not restart it, because %s",
		   unit->domain, h->name, v->cause.text);
	vt_ready_note(&unit->host[!host].ready, VT_READY_NO, VT_READY_PLACE, v->cause.command,
		      "%s was started past the cluster, which would not restart it here",
		      unit->name);
	v->state = VT_VM_RUNNING;
	v->colour = VT_ORANGE;
	snprintf(v->host, sizeof v->host, "%s", h->name);
	return true;
}

/*
 * Shows a VM that its worker has paused. The monitor hides that, so that Pacemaker leaves it alone.
 */
static void add_cut_off(struct status_conditions *all, const struct status_unit *unit,
			struct vm_verdict *v)
{
	const struct status_host *h = &unit->host[unit->host[0].paused != 1];
	if (h->paused != 1 || h->vm_runs != 1 || v->state != VT_VM_RUNNING ||
	    (v->host[0] && strcmp(v->host, h->name) != 0))
		return;
	v->state = VT_VM_PAUSED;
	v->colour = VT_ORANGE;
	if (all->count == 0)
		add(all, "cut-off", h->text, "");
}

static void name_job(const struct status_unit *unit, const struct vt_job *job, struct vm_verdict *v)
{
	v->disabled = false;
	vt_message(v->cause.text, sizeof v->cause.text, "the %s of %s is not finished",
		   vt_jobs[job->kind].noun, unit->name);
	vt_advice_keep(v->cause.command, sizeof v->cause.command, job->runs ? "" : job->command);
}

/* A job that keeps the VM off replaces the cause, since neither a start nor a cleanup helps. */
static void blame_job(const struct status_unit *unit, struct vm_verdict *v)
{
	const struct vt_job *job = status_job_of(unit);
	bool has_stopped_it =
	    vt_job_is_interrupted(job) && (v->state == VT_VM_OFF || v->state == VT_VM_UNKNOWN) &&
	    (vt_job_has(job->kind, VT_JOB_OF_HOSTS) ||
	     (v->kept_off && vt_gate_decide(VT_JOB_START, job->phase, false) == VT_GATE_REPLACES));
	if (has_stopped_it || vt_phase_has(job->phase, VT_PHASE_BLOCKS_START))
		name_job(unit, job, v);
}

/* A job has switched the VM off for a while, or has just given it back to the cluster. */
static void blame_running_job(const struct status_unit *unit, struct vm_verdict *v)
{
	const struct vt_job *job = status_job_of(unit);
	bool may_stop_vms = job->phase != VT_PHASE_NONE &&
			    vt_gate_decide(VT_JOB_START, job->phase, false) == VT_GATE_REPLACES;
	if (!job->runs || !(v->is_due || (v->disabled && may_stop_vms)))
		return;
	v->colour = VT_ORANGE;
	name_job(unit, job, v);
}

void status_judge_vm(struct status_unit *unit, const struct pacemaker_state *crm, bool is_shown,
		     struct vm_verdict *v, struct status_conditions *all)
{
	all->count = 0;
	if (v->degraded && add_degraded(all, unit, v))
		v->state = VT_VM_PAUSED;
	/* The vmtwind of the VM's host is away. The agent's text is passed on unchanged. */
	bool cause_unreported = v->degraded && all->count == 0;
	if (cause_unreported)
		add(all, "degraded", v->degraded, "");
	enum status_wait wait = STATUS_WAIT_NONE;
	if (crm)
		wait = status_judge_missing(unit, crm, v);
	if (v->cause.text[0] && wait == STATUS_WAIT_NONE)
		blame_job(unit, v);
	if (is_shown)
		blame_running_job(unit, v);
	bool stray = add_stray(all, unit, v);
	if (v->cause.text[0] && !stray)
		add_cluster(all, &v->cause, wait != STATUS_WAIT_NONE, unit->host[0].name);
	add_cut_off(all, unit, v);
	status_take_vm(unit, &(struct status_vm){.state = v->state,
						 .host = v->host,
						 .text = all->count ? all->item->text : "",
						 .command = all->count ? all->item->command : "",
						 .conditions = all->count,
						 .condition = all->item,
						 .colour = v->colour,
						 .full = all->count &&
							 all->item->name ==
							     vt_condition_names[VT_NO_SPACE],
						 .stray = stray,
						 .stays_off = is_shown && v->disabled && !stray,
						 .cause_unreported = cause_unreported,
						 .wait = wait});
}
