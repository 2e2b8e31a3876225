// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Inspects a unit's domain: the definition that the agent would start here, and all that it needs.
 */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/text/xml.h"
#include "crm-config/site/host/parts.h"
#include "vm/disks/hardware.h"
#include "vm/disks/lacks.h"
#include "vm/disks/volume.h"
#include "vm/running/dirty_layer.h"
#include "vm/snapshot/line.h"
#include "base/text/advice.h"
#include "vm/inventory/edits.h"
#include "vm/snapshot/overlays.h"
#include "base/marks/moving.h"
#include "vm/running/tending.h"
#include "vm/job/record.h"
#include "cluster/errand/claim.h"

/* A mirrored unit's definition is read from the store, because its directory may not be mounted. */
static void path_of(const struct vt_unitconf *u, const char *config, char path[HOST_DEFINITION_MAX])
{
	if (!u->drbd && vt_path_inside(config, u->directory))
		snprintf(path, HOST_DEFINITION_MAX, "%s/data%.150s", u->store,
			 config + strlen(u->directory));
	else if (config[0])
		snprintf(path, HOST_DEFINITION_MAX, "%s", config);
	else if (u->drbd)
		host_definition(u, path);
	else
		snprintf(path, HOST_DEFINITION_MAX, "%s/data/%s.xml", u->store, u->domain);
}

/* Returns true if the unit's definition can be read and parsed; else d->problem says why not. */
static bool take_file(const struct records *r, struct host_domain *d)
{
	struct vt_fail fail = r->why;
	d->doubted = r->doubt.code != 0;
	if (r->xml && host_domain_parse(d, r->xml, &fail) == 0)
		return true;
	vt_xml_copy(d->problem, sizeof d->problem,
		    fail.code == -ENOENT ? strerror(ENOENT) : fail.text);
	d->spoilt = fail.code == -EINVAL;
	return false;
}

/*
 * Returns the first missing TPM or NVRAM state, or NULL. Other missing files are reported with
 * their disk or need.
 */
static const char *lost_state(const struct records *r, struct def_vm *def)
{
	if (r->inventory->states.count == 0)
		return NULL;
	const struct vm_missing_file *lack =
	    vm_find_missing_files(def, r->where, &r->inventory->states);
	while (lack && !lack->state)
		lack = lack->next;
	return lack ? lack->name : NULL;
}

/* Notes in d why the agent would refuse a start. unclear is why records_choose() has refused. */
static void find_refusal(const struct vt_unitconf *u, const struct records *r, const char *unclear,
			 struct host_domain *d)
{
	const struct inventory_disk *outside = inventory_outside(r->inventory);
	DEF_AUTO struct def_vm def = def_read(r->xml);
	const char *lost = lost_state(r, &def);
	if (outside && !records_ran_here(r))
		snprintf(d->refused, sizeof d->refused,
			 "disk %.31s of domain %.100s is not mirrored: its newest data, in %.200s, "
			 "is only on %.64s",
			 outside->target, u->domain, outside->outside, r->inventory->host);
	else if (lost)
		snprintf(d->refused, sizeof d->refused,
			 "the TPM or NVRAM of domain %.100s is gone: %.200s and its copy are "
			 "missing; restore it, or give it up by `vmtwin force-start %s`",
			 u->domain, lost, u->name);
	else if (r->unclear.target)
		vt_message(d->refused, sizeof d->refused,
			   "%s; to choose, run `vmtwin force-start %s`", unclear, u->name);
}

/* Returns true while an agent gives libvirt the definition for a start or a live move. */
static bool is_coming(const struct vt_unitconf *u)
{
	int lock = vm_tending_lock(u->name, 0);
	if (lock >= 0)
		close(lock);
	return lock == -EWOULDBLOCK || vt_moving_is_locked(u->name, NULL);
}

/*
 * Returns the definition with which the agent would start the VM here, which the caller frees. A VM
 * that runs here may have changed a moment ago, and would be started here only after a shutdown.
 */
static char *next_definition(const struct vt_unitconf *u, struct records *r, const char *persistent,
			     const char *live, struct host_domain *d)
{
	struct vt_fail why = {.code = 0};
	const char *truth = live && persistent ? persistent : r->xml;
	if (live) {
		DEF_AUTO struct def_vm running = def_read(live);
		DEF_AUTO struct def_vm defined = def_read(truth);
		records_follow(r, (struct records_report){.live = &running, .defined = &defined});
	} else {
		d->unsaved = records_edit_of(r, persistent) != RECORDS_UNEDITED && !is_coming(u);
	}
	char *xml =
	    records_choose(r, truth, live ? RECORDS_RESTART_AHEAD : RECORDS_TAKEOVER_AHEAD, &why);
	find_refusal(u, r, why.text, d);
	if (xml)
		return xml;
	return g_strdup(truth);
}

static void take_snapshot(const struct records *r, struct host_domain *d)
{
	const char *abandoned = snapshot_abandoned_overlay(r);
	struct snapshot_line line;
	snapshot_read_line(r, &line, NULL);
	d->snapshots = line.shown;
	vt_xml_copy(d->abandoned, sizeof d->abandoned, abandoned ? abandoned : "");
}

/* A job that has ended since its record was read counts as running. */
static struct vt_job find_job(const struct vt_unitconf *u, const char *files)
{
	struct job_record record;
	if (!job_record_find(&record, u->name, files))
		return record.job;
	struct vt_job job = record.job;
	job.runs = claim_is_of_job(&job, u->name) || !job_record_find(&record, u->name, files);
	return job;
}

static void inspect_definition(struct host_libvirt *l, const struct vt_unitconf *u, const char *xml,
			       bool live, struct host_domain *d)
{
	DEF_AUTO struct def_vm def = def_read_wrapped(xml);
	host_inspect_disks(u, host_libvirt_connection(l), &def, live, d);
	if (def.valid && !live)
		host_libvirt_needs(l, u, &def, d);
}

static bool has_dirty_layer(struct host_libvirt *l, const struct vt_unitconf *u)
{
	struct vt_fail ignored;
	const struct vt_disks where =
	    vt_disks_with_volumes(host_libvirt_connection(l), u->directory,
				  VT_WORD("%s/data", u->store));
	return vm_check_no_dirty_layer(u->name, u->domain, where, &ignored) < 0;
}

void host_inspect_domain(struct host_libvirt *l, const struct vt_unitconf *u, const char *config,
			 struct host_domain *d)
{
	char path[HOST_DEFINITION_MAX];
	g_autofree char *persistent = NULL, *live = NULL;
	struct vt_fail fail;
	path_of(u, config, path);
	host_libvirt_domain(l, u->domain, d, &persistent, &live);
	RECORDS_AUTO struct records *records =
	    records_in_store(u, path, host_libvirt_connection(l));
	bool has_file = take_file(records, d);
	d->unfilled = !u->drbd && !persistent && records->why.code == -ENOENT;
	g_autofree char *xml = NULL;
	if (has_file && !u->drbd)
		xml = next_definition(u, records, persistent, live, d);
	else
		xml = g_strdup(has_file ? records->xml : persistent);
	if (!u->drbd)
		take_snapshot(records, d);
	if (!u->drbd)
		d->job = find_job(u, records->where.at);
	vm_hardware_inspect(live, xml, records->where, &d->hardware);
	d->disks = d->needs = 0;
	d->source = HOST_S_NONE;
	if (xml && host_domain_parse(d, xml, &fail) == 0)
		d->source = has_file && !live ? HOST_S_FILE : HOST_S_LIBVIRT;
	if (xml && d->source != HOST_S_NONE)
		inspect_definition(l, u, xml, false, d);
	if (d->running)
		host_domain_add_live(d, live);
	if (live && !u->drbd)
		inspect_definition(l, u, live, true, d);
	if (live && !u->drbd)
		d->has_dirty_layer = has_dirty_layer(l, u);
	if (live)
		vm_only_copy_query(host_libvirt_connection(l), u, &d->only_copy);
	host_inspect_needs(u, d);
}

void host_ask_vms(const struct host_ask *a, [[maybe_unused]] unsigned number)
{
	struct host_vms *v = &a->host->vms;
	struct host_libvirt *l = host_libvirt_open(v->problem, sizeof v->problem);
	host_libvirt_facts(l, &a->host->own);
	v->asked = true;
	host_list_interfaces(a->host->own.interfaces, sizeof a->host->own.interfaces);
	host_list_programs(a->host->own.programs, sizeof a->host->own.programs);
	host_inspect_memory(&v->memory);
	for (unsigned i = 0; i < host_units(a->f); i++) {
		host_inspect_domain(l, &a->f->unit[i], "", &v->domain[i]);
		host_memory_add(&v->memory, &v->domain[i]);
	}
	host_libvirt_close(l);
}
