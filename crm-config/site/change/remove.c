// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/site/change/remove.h"

#include <poll.h>
#include <stdlib.h>

#include "base/os/clock.h"
#include "crm-config/site/change/live.h"
#include "crm-config/plan/cib/build.h"
#include "crm-config/plan/cib/merge.h"
#include "crm-config/plan/cib/owned.h"
#include "cluster/pacemaker/ask.h"
#include "cluster/pacemaker/change.h"
#include "cluster/pacemaker/forecast.h"
#include "vm/files/auto.h"

#define STOP_LIMIT_S 600 /* a guest may take its time */
#define QUICK_MS 2000
#define QUICK_POLL_MS 150

struct removal {
	struct config_remove *job;
	const char *unit;
	struct config_owned owned;
	xmlDoc *before, *after;
	struct pacemaker_state *crm;
};

/* Each stop changes the CIB, so it is read again for each step. r->after is a copy to work on. */
static int read_cib(struct removal *r, struct vt_fail *fail)
{
	xmlFreeDoc(r->before);
	xmlFreeDoc(r->after);
	r->after = NULL;
	r->before = config_live_read(fail);
	if (!r->before)
		return -EIO;
	r->after = xmlCopyDoc(r->before, 1);
	if (!r->after)
		return vt_fail(fail, -ENOMEM, "out of memory");
	return 0;
}

/* ---- where it runs --------------------------------------------------------------------------- */

static int refresh_state(struct removal *r, struct vt_fail *fail)
{
	free(r->crm);
	r->crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, fail);
	return r->crm ? 0 : -EIO;
}

static bool has_nothing_to_do(void)
{
	struct vt_fail ignored = {};
	g_autoptr(xmlDoc) cib = config_live_read(&ignored);
	if (!cib)
		return false;
	g_autofree struct forecast *plan = forecast_of(cib, &ignored);
	return plan && plan->actions == 0;
}

/* Most stops end long before Pacemaker's own wait would look for the first time. */
static int settle(struct removal *r, struct vt_fail *fail)
{
	bool is_idle = false;
	for (uint64_t end_ns = vt_boottime_in_ms(QUICK_MS);
	     !is_idle && vt_boottime_ns() < end_ns;) {
		poll(NULL, 0, QUICK_POLL_MS);
		is_idle = has_nothing_to_do();
	}
	if (!is_idle)
		pacemaker_wait_idle(STOP_LIMIT_S, NULL); /* it may be busy with something else */
	return refresh_state(r, fail);
}

/* Returns a host on which the resource or clone is active (or promoted, if asked), or NULL. */
static const char *host_of(const struct pacemaker_state *v, const char *id, bool promoted)
{
	for (const struct pacemaker_resource *i = v->resource; i < v->resource + v->resources; i++)
		if ((strcmp(i->id, id) == 0 || strcmp(i->clone, id) == 0) && i->node[0] &&
		    (i->promoted || !promoted))
			return i->node;
	return NULL;
}

/* The last host is the one that has the VM, or the copy from which it would be started. */
static void note_results(const struct removal *r)
{
	char drbd[VT_UNIT_NAME_MAX + 16];
	const char *last = host_of(r->crm, r->unit, false);
	snprintf(drbd, sizeof drbd, CONFIG_DRBD, r->unit);
	for (const char *const *id = r->owned.id; *id; id++) {
		last = last ? last : host_of(r->crm, *id, true);
		r->job->drbd |= strcmp(*id, drbd) == 0;
	}
	const char *foreign = config_foreign_reference(r->before, r->owned.id);
	vt_xml_copy(r->job->foreign, sizeof r->job->foreign, foreign ? foreign : "");
	vt_xml_copy(r->job->last, sizeof r->job->last, last ? last : "");
}

/* ---- stopping it ----------------------------------------------------------------------------- */

static int disable(const struct removal *r, const char *id, struct vt_fail *fail)
{
	struct vt_fail why = {};
	if (pacemaker_enable(id, false, &why) == 0)
		return 0;
	return vt_fail(fail, why.code,
		       "unit %s: resource %s can't be stopped: %s; nothing was deleted", r->unit,
		       id, why.text);
}

static int need_stopped(const struct removal *r, const char *id, struct vt_fail *fail)
{
	const char *clone = r->job->drbd ? "drbd-clone" : "mirror-clone";
	if (!host_of(r->crm, id, false))
		return 0;
	fprintf(r->job->errors,
		"To start the unit again, run:\n"
		"  pcs resource clear %s-%s\n"
		"  pcs resource enable %s %s-%s\n"
		"  vmtwin-config apply %s\n",
		r->unit, clone, r->unit, r->unit, clone, r->unit);
	return vt_fail(fail, -EBUSY,
		       "unit %s: %s does not stop; nothing was deleted. To see why, run `pcs "
		       "status`. Then run this command again",
		       r->unit, id);
}

static int stop_vm(struct removal *r, struct vt_fail *fail)
{
	if (!config_resource_of_id(config_section(r->before, "resources"), r->unit))
		return 0;
	if (disable(r, r->unit, fail) < 0 || settle(r, fail) < 0)
		return -EIO;
	return need_stopped(r, r->unit, fail);
}

/*
 * Resources that follow the unit's copy, such as an address, must not stop with it. If this change
 * fails, they are off only until the unit is gone.
 */
static int let_followers_go(struct removal *r, struct vt_fail *fail)
{
	int rc = read_cib(r, fail);
	if (rc == 0 && config_remove_copy_colocations(r->after, r->owned.id))
		config_live_change(r->before, r->after, &r->job->changed, NULL);
	return rc;
}

/* The bans are deleted with the unit. */
static int stop_secondaries(struct removal *r, struct vt_fail *fail)
{
	const struct pacemaker_state *v = r->crm;
	bool any = false;
	for (const char *const *id = r->owned.id; *id; id++)
		for (const struct pacemaker_resource *i = v->resource;
		     i < v->resource + v->resources; i++)
			if (strcmp(i->clone, *id) == 0 && i->node[0] && !i->promoted &&
			    host_of(v, *id, true))
				any |= pacemaker_ban(*id, i->node, NULL) == 0;
	if (any)
		return settle(r, fail);
	return 0;
}

static int stop_clones(struct removal *r, struct vt_fail *fail)
{
	for (const char *const *id = r->owned.id; *id; id++)
		if (config_child_of_id(config_section(r->before, "resources"), "clone", *id) &&
		    disable(r, *id, fail) < 0)
			return -EIO;
	int rc = settle(r, fail);
	for (const char *const *id = r->owned.id; *id && rc == 0; id++)
		rc = need_stopped(r, *id, fail);
	return rc;
}

/* The host that had the VM stops last, and so keeps the good copy. */
static bool stop_all(struct removal *r, struct vt_fail *fail)
{
	fprintf(r->job->out, "unit %s: waiting for its VM and its %s to stop\n", r->unit,
		r->job->drbd ? "DRBD device" : "mirror");
	fflush(r->job->out);
	r->job->changed = true;
	return stop_vm(r, fail) == 0 && let_followers_go(r, fail) == 0 &&
	       stop_secondaries(r, fail) == 0 && stop_clones(r, fail) == 0;
}

/* ---- deleting it ----------------------------------------------------------------------------- */

static int take_out(const struct removal *r, struct vt_fail *fail)
{
	if (r->owned.count > 0 && config_remove_resources(r->after, r->owned.id))
		return 0;
	return vt_fail(fail, -ENOENT,
		       "the cluster has no resource of unit '%s'; to list the resources, run `pcs "
		       "status`",
		       r->unit);
}

/* Checks, before anything is stopped, that the cluster would accept the remaining configuration. */
static int try_without(const struct removal *r, struct vt_fail *why)
{
	int rc = config_live_verify(r->after, r->job->errors, why);
	if (rc == -EINVAL && config_live_verify(r->before, r->job->errors, NULL) < 0)
		return vt_fail(why, rc,
			       "Pacemaker finds errors in the present configuration (see "
			       "crm_verify's output above): correct these first");
	if (rc == -EINVAL)
		return vt_fail(why, rc,
			       "something else in the configuration refers to its resources (by an "
			       "id-ref; see crm_verify's output above): remove that first");
	if (rc != 0)
		return -EIO;
	g_autofree struct forecast *plan = forecast_of(r->after, why);
	if (!plan)
		return -EIO;
	if (forecast_has(plan, FORECAST_FENCE, NULL))
		return vt_fail(why, -EBUSY,
			       "a host is waiting for its fencing, and it is unknown what runs "
			       "there (pcs status): make sure that it is fenced first");
	return 0;
}

static enum exit_code prepare(struct removal *r, struct vt_fail *fail)
{
	struct vt_fail why = {};
	if (read_cib(r, fail) < 0)
		return EX_BAD_INPUT;
	if (config_live_check_schema(r->before, fail) < 0 ||
	    config_owned_add(&r->owned, r->before, r->unit, false, fail) < 0)
		return EX_FAILED;
	if (take_out(r, fail) < 0)
		return EX_BAD_INPUT;
	if (try_without(r, &why) < 0 || refresh_state(r, &why) < 0) {
		vt_fail(fail, why.code, "unit %s can't be removed: %s", r->unit, why.text);
		return EX_FAILED;
	}
	note_results(r);
	return EX_DONE;
}

static enum exit_code carry_out(struct removal *r, struct vt_fail *fail)
{
	struct vt_fail why = {};
	if (!stop_all(r, fail))
		return EX_FAILED;
	if (read_cib(r, fail) < 0 || take_out(r, fail) < 0)
		return EX_BAD_INPUT;
	/*
	 * Other people's constraints on these resources are deleted too, and may be wanted again.
	 */
	config_live_show(r->job->out, r->before, r->after);
	if (config_live_change(r->before, r->after, &r->job->changed, &why) == 0)
		return EX_DONE;
	vt_fail(fail, why.code,
		"unit %s is stopped, but may still be in the cluster's configuration: %s", r->unit,
		why.text);
	return EX_FAILED;
}

enum exit_code config_remove(struct config_remove *job, struct vt_fail *fail)
{
	struct removal r = {.job = job, .unit = job->unit};
	job->changed = job->drbd = false;
	if (!config_owned_init(&r.owned, 1)) {
		vt_fail(fail, -ENOMEM, "out of memory");
		return EX_BAD_INPUT;
	}
	enum exit_code code = prepare(&r, fail);
	if (code == EX_DONE && job->dry_run)
		config_live_show(job->out, r.before, r.after);
	else if (code == EX_DONE)
		code = carry_out(&r, fail);
	config_owned_free(&r.owned);
	xmlFreeDoc(r.before);
	xmlFreeDoc(r.after);
	free(r.crm);
	return code;
}
