// SPDX-License-Identifier: GPL-2.0-or-later
/* Readiness of the host: the check of each unit's domain. */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "crm-config/site/host/parts.h"
#include "crm-config/site/ready/judge.h"
#include "crm-config/site/ready/moves.h"
#include "crm-config/site/ready/tend.h"
#include "crm-config/site/ready/jobs.h"

/* Large, and mostly never touched. */
struct work {
	struct host_inventory host;
	struct findings findings;
	struct host_domain domain[VT_UNITS_MAX];
};

static void judge(struct ready_site *site, struct work *w, struct host_libvirt *libvirt,
		  struct vt_ready *out)
{
	const struct config_facts facts = {.unit = site->unit,
					   .units = site->units,
					   .named = site->units};
	const struct host_peer peer = {.facts = NULL};
	memcpy(w->host.own.host, site->self, sizeof site->self);
	w->host.own.zone = vt_zone_here();
	host_inspect_memory(&w->host.vms.memory);
	for (unsigned i = 0; i < site->units; i++) {
		/* The unit keeps no records of a VM whose resource names another definition. */
		if (!site->resource[i].config[0])
			ready_tend(host_libvirt_connection(libvirt), &site->unit[i],
				   site->resource[i].disabled);
		host_inspect_domain(libvirt, &site->unit[i], site->resource[i].config,
				    &w->domain[i]);
		ready_tend_job(&site->unit[i], &w->domain[i].job);
		ready_tend_stray(&site->unit[i], site->resource[i].disabled, &w->domain[i].job);
		if (!site->resource[i].disabled)
			host_memory_add(&w->host.vms.memory, &w->domain[i]);
	}
	for (unsigned i = 0; i < site->units; i++) {
		const struct host_audit j = {.f = &facts,
					     .host = &w->host,
					     .peer = &peer,
					     .out = &w->findings,
					     .ready = &out[i]};
		w->findings.count = 0;
		host_check_domain(&j, i, &w->domain[i]);
		out[i].hardware = w->domain[i].hardware;
	}
	ready_judge_moves(site, host_libvirt_connection(libvirt), out);
}

bool ready_judge_host(struct ready_site *site, struct vt_ready *out, struct vt_fail *fail)
{
	char problem[200] = "there is no memory";
	struct work *w = g_new0(struct work, 1);
	struct host_libvirt *libvirt = host_libvirt_open(problem, sizeof problem);
	if (libvirt && !problem[0])
		judge(site, w, libvirt, out);
	/* The answers of a connection that has broken in the meantime are worthless. */
	bool done = libvirt && !problem[0] && host_libvirt_lives(libvirt);
	if (!done)
		vt_fail(fail, -EHOSTDOWN, "libvirt on %s does not answer: %s", site->self,
			problem[0] ? problem : "it has ended");
	if (libvirt)
		host_libvirt_close(libvirt);
	g_free(w);
	return done;
}
