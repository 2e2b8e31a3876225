// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds which VMs run on this host. Pacemaker does not see those that were started without it. */
#include "cluster/master/master.h"

#include <string.h>

#include "cluster/master/units/attach.h"
#include "cluster/master/control.h"
#include "cluster/master/units/unit.h"

struct scan {
	const struct master *m;
	struct vt_unprotected unprotected;
	time_t since[VT_UNITS_MAX]; /* in the order of m->units */
};

static void take_domain(const char *domain, time_t since, void *ctx)
{
	struct scan *scan = ctx;
	bool has_unit = false;
	unsigned i = 0;
	for (const struct master_unit *unit = scan->m->units; unit && i < VT_UNITS_MAX;
	     unit = unit->next, i++)
		if (unit->has_conf && strcmp(unit->conf.domain, domain) == 0) {
			scan->since[i] = since;
			has_unit = true;
		}
	if (!has_unit)
		vt_unprotected_add(&scan->unprotected, domain);
}

/* A unit that does not run is created and removed without notice to vmtwind. */
static void follow_unit_files(struct master *m)
{
	uint64_t edition = master_unit_files_edition(&m->files, m->unit_dir);
	if (edition == m->loaded_edition)
		return;
	m->loaded_edition = edition;
	master_units_add_configured(m);
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->state == MASTER_DOWN)
			master_unit_load_conf(unit);
}

void master_running_follow(struct master *m)
{
	struct scan scan = {.m = m};
	follow_unit_files(m);
	vt_running_visit(VT_RUNNING_DIR, take_domain, &scan);
	bool unprotected_changed =
	    memcmp(&m->unprotected, &scan.unprotected, sizeof m->unprotected) != 0;
	m->unprotected = scan.unprotected;
	unsigned i = 0;
	for (struct master_unit *unit = m->units; unit && i < VT_UNITS_MAX;
	     unit = unit->next, i++) {
		bool changed = unprotected_changed || unit->vm_since != scan.since[i];
		unit->vm_since = scan.since[i];
		if (!unit->vm_since)
			unit->vm_uuid[0] = '\0';
		else if (changed)
			vt_domain_uuid_in(VT_RUNNING_DIR, unit->conf.domain, unit->vm_uuid);
		/* A worker that is being attached is not to be reported as stopped. */
		if (changed && unit->has_conf && (unit->has_status || unit->state == MASTER_DOWN))
			master_send_status(unit);
	}
}
