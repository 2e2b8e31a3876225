// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks the combined unit files for contradictions among names, start order, rings and witnesses.
 */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/unit_names.h"
#include "base/os/address.h"
#include "base/conf/witness.h"
#include "crm-config/plan/model/model.h"

#define BLANKS " \t"

static int rings_fit(const struct config_site *site, struct vt_fail *fail)
{
	for (unsigned i = 0; i < site->rings; i++) {
		if (!site->ring[i][0][0])
			return vt_fail(fail, -EINVAL,
				       "ring%u is missing: rings must be numbered from 0 without "
				       "gaps",
				       i);
		for (unsigned k = 0; k < i; k++)
			for (int h = 0; h < CONFIG_HOSTS; h++)
				if (vt_address_same(site->ring[i][h], site->ring[k][0]) ||
				    vt_address_same(site->ring[i][h], site->ring[k][1]))
					return vt_fail(fail, -EINVAL,
						       "ring%u and ring%u have the same address "
						       "%s: each ring is a network of its own",
						       k, i, site->ring[i][h]);
	}
	return 0;
}

/* Returns the name of the quorum device or witness that has this address, or NULL. */
static const char *witness_at(const struct config_site *site, const struct vt_witness_conf *w,
			      const char *address)
{
	if (vt_address_same(site->device_host, address))
		return site->device_host;
	for (unsigned i = 0; i < w->count; i++)
		if (vt_witness_has_text(&w->witness[i], address))
			return w->witness[i].text;
	return NULL;
}

/* A witness must not be one of the hosts, because it would answer that host whatever is cut off. */
static int witness_fits(const struct config_site *site, struct vt_fail *fail)
{
	struct vt_witness_conf w = {};
	if (site->witness[0] && vt_witness_list_parse(&w, site->witness, fail) < 0)
		return -EINVAL;
	for (int h = 0; h < CONFIG_HOSTS; h++)
		if (witness_at(site, &w, site->host[h]))
			return vt_fail(fail, -EINVAL,
				       "witness %s is a host of the cluster: it always reaches "
				       "itself; use a third machine",
				       site->host[h]);
	for (unsigned i = 0; i < site->rings; i++)
		for (int h = 0; h < CONFIG_HOSTS; h++) {
			const char *at = witness_at(site, &w, site->ring[i][h]);
			if (at)
				return vt_fail(fail, -EINVAL,
					       "witness %s is ring%u's address of %s: it always "
					       "answers its own host; use a third machine",
					       at, i, site->host[h]);
		}
	return 0;
}

/* The VM is a resource of that id, and ids don't begin with a digit. */
int config_unit_check_name(const char *name, struct vt_fail *fail)
{
	if (isdigit((unsigned char)name[0]))
		return vt_fail(fail, -EINVAL,
			       "unit %s: a resource of the cluster can't have a name that begins "
			       "with a digit; give the unit another name",
			       name);
	if (vt_unit_name_is_reserved(name))
		return vt_fail(fail, -EINVAL,
			       "unit %s: fence devices have names like this; give the unit another "
			       "name",
			       name);
	return 0;
}

/* A unit's resources are called UNIT and UNIT-mirror and so on. */
static int ids_fit(const struct config_model *m, struct vt_fail *fail)
{
	for (unsigned i = 0; i < m->units; i++) {
		const char *name = m->unit[i].conf.name;
		if (config_unit_check_name(name, fail) < 0)
			return -EINVAL;
		for (unsigned k = 0; k < m->units; k++)
			if (vt_unit_has_resource(m->unit[k].conf.name, name))
				return vt_fail(fail, -EINVAL,
					       "unit %s: a resource of unit %s may have the same "
					       "name; rename one of the units",
					       name, m->unit[k].conf.name);
	}
	return 0;
}

bool config_unit_starts_after(const struct config_unit *u, const char *name)
{
	size_t n = strlen(name);
	for (const char *at = u->conf.start_after; *at;
	     at += strcspn(at, BLANKS), at += strspn(at, BLANKS))
		if (strcspn(at, BLANKS) == n && strncmp(at, name, n) == 0)
			return true;
	return false;
}

static int start_after_fits(const struct config_model *m, const struct config_unit *u,
			    struct vt_fail *fail)
{
	char name[CONFIG_VALUE_MAX];
	for (const char *at = u->conf.start_after; *at;
	     at += strcspn(at, BLANKS), at += strspn(at, BLANKS)) {
		bool found = false;
		snprintf(name, sizeof name, "%.*s", (int)strcspn(at, BLANKS), at);
		for (unsigned i = 0; i < m->units; i++)
			found |= strcmp(m->unit[i].conf.name, name) == 0;
		if (!found)
			return vt_fail(fail, -EINVAL,
				       "unit %s: start_after: there is no unit '%.80s'; give units "
				       "of this cluster, separated by spaces",
				       u->conf.name, name);
	}
	if (u->start_delay_s && !u->conf.start_after[0])
		return vt_fail(fail, -EINVAL,
			       "unit %s: start_delay counts from the start of other VMs; set "
			       "start_after to their units, or remove start_delay",
			       u->conf.name);
	return 0;
}

/*
 * Finds cycles in start_after. Each round marks the units that wait only for marked units. A unit
 * that is never marked is in a cycle, or waits for one.
 */
static int starts_fit(const struct config_model *m, struct vt_fail *fail)
{
	bool started[VT_UNITS_MAX] = {false};
	const struct config_unit *waits = NULL;
	for (unsigned i = 0; i < m->units; i++)
		if (start_after_fits(m, &m->unit[i], fail) < 0)
			return -EINVAL;
	for (unsigned round = 0; round < m->units; round++) {
		waits = NULL;
		for (unsigned i = 0; i < m->units; i++) {
			bool may = true;
			for (unsigned k = 0; k < m->units; k++)
				may &= started[k] ||
				       !config_unit_starts_after(&m->unit[i], m->unit[k].conf.name);
			started[i] |= may;
			if (!may)
				waits = &m->unit[i];
		}
	}
	if (waits)
		return vt_fail(fail, -EINVAL,
			       "unit %s: start_after = %s: these units wait for each other; remove "
			       "one start_after",
			       waits->conf.name, waits->conf.start_after);
	return 0;
}

int config_model_validate(const struct config_model *m, struct vt_fail *fail)
{
	int rc = ids_fit(m, fail);
	if (rc == 0)
		rc = starts_fit(m, fail);
	if (rc == 0)
		rc = rings_fit(&m->site, fail);
	if (rc == 0)
		rc = witness_fits(&m->site, fail);
	if (rc < 0)
		return rc;
	return config_model_check_power_devices(&m->site, fail);
}
