// SPDX-License-Identifier: GPL-2.0-or-later
#include "crm-config/plan/cib/build_site.h"

#include <stdio.h>

#include "protocol/core/verdict.h"
#include "crm-config/plan/cib/cib.h"
#include "crm-config/plan/cib/element.h"

/*
 * DELAY_BASE delays the fencing of the first host where both may have the same priority. The delay
 * by priority must then be at least twice as long.
 */
#define DELAY_BASE "2s"
#define PRIORITY_DELAY "2s"
#define PRIORITY_DELAY_LONG "4s"
#define STEP_S 10 /* timeouts are rounded up to a multiple of this, for readability */

static void avoids(xmlNode *constraints, const char *rsc, const char *host)
{
	xmlNode *n = element_add(constraints, "rsc_location");
	element_set(n, "id", "location-%s-%s--INFINITY", rsc, host);
	element_set(n, "rsc", "%s", rsc);
	element_set(n, "node", "%s", host);
	element_set(n, "score", "-INFINITY");
}

static void power_id(const struct config_site *site, int level, int host, char *out, size_t cap)
{
	snprintf(out, cap, "power%s-%s", level ? "2" : "", site->host[host]);
}

/* If the administrator has chosen which host is fenced later, no second delay may counteract it. */
static bool delay_is_given(const struct config_site *site)
{
	for (int l = 0; l < CONFIG_FENCE_LEVELS; l++)
		for (int h = 0; h < CONFIG_HOSTS; h++)
			if (config_power_option(&site->power[l][h], "pcmk_delay_base") ||
			    config_power_option(&site->power[l][h], "pcmk_delay_max"))
				return true;
	return false;
}

/*
 * If both hosts may have VMs, their priorities may be equal, and priority-fencing-delay decides
 * nothing. One host must then always be fenced later. This is assumed for any site with a site
 * file, because that is applied before its units are known.
 */
static bool may_weigh_the_same(const struct config_model *m)
{
	return (m->units > 1 || m->site.has_file) && !m->site.device_host[0];
}

static void power(xmlNode *resources, xmlNode *constraints, const struct config_model *m, int level,
		  int host)
{
	const struct config_site *site = &m->site;
	const struct config_power *p = &site->power[level][host];
	char id[ELEMENT_ID_MAX];
	power_id(site, level, host, id, sizeof id);
	xmlNode *n = element_primitive(resources, id, "stonith", NULL, p->agent);
	for (unsigned i = 0; i < p->options; i++)
		element_param(n, p->option[i].name, "%s", p->option[i].value);
	if (!config_power_option(p, "pcmk_host_list") && !config_power_option(p, "pcmk_host_map"))
		element_param(n, "pcmk_host_list", "%s", site->host[host]);
	if (host == 0 && may_weigh_the_same(m) && !delay_is_given(site))
		element_param(n, "pcmk_delay_base", DELAY_BASE);
	element_operation(n, "monitor", "60s", NULL, NULL);
	avoids(constraints, id, site->host[host]);
}

uint32_t config_twin_ms(const struct config_model *m, const struct config_wanted *wanted)
{
	struct vt_cluster_timing t = config_model_timing(m);
	uint32_t lease_ms = m->site.longest_lease_ms;
	/* Units that were started before timing = fast still have their lease. */
	if (m->site.fast && lease_ms < CORE_LEASE_DEFAULT_MS)
		lease_ms = CORE_LEASE_DEFAULT_MS;
	uint32_t ms = vt_timing_fence_ms(&t, lease_ms);
	uint32_t real_ms = wanted->timing ? vt_timing_fence_ms(wanted->timing, lease_ms) : 0;
	return real_ms > ms ? real_ms : ms;
}

uint32_t config_step_s(uint32_t ms)
{
	return (ms / 1000 / STEP_S + 1) * STEP_S;
}

static void twin(xmlNode *resources, const struct config_model *m,
		 const struct config_wanted *wanted)
{
	xmlNode *n = element_primitive(resources, CONFIG_TWIN, "stonith", NULL, "fence_vmtwin");
	uint32_t wait_ms = config_twin_ms(m, wanted);
	if (wanted->pauses && wait_ms < CORE_OUTAGE_GRACE_MS)
		wait_ms = CORE_OUTAGE_GRACE_MS;
	uint32_t timeout_s = config_step_s(wait_ms + CONFIG_FENCE_RESERVE_MS);
	element_param(n, "pcmk_action_limit", "-1"); /* a monitor does not wait behind a fencing */
	element_param(n, "pcmk_host_list", "%s %s", m->site.host[0], m->site.host[1]);
	element_param(n, "pcmk_off_timeout", "%us", timeout_s);
	element_param(n, "pcmk_reboot_timeout", "%us", timeout_s);
	element_operation(n, "monitor", "60s", NULL, NULL);
}

/* Adds the host's fencing levels in order. A single device needs no levels. */
static void levels(xmlNode *topology, const struct config_model *m, int host)
{
	const struct config_site *site = &m->site;
	char id[ELEMENT_ID_MAX];
	unsigned index = 1;
	bool last = config_model_uses_fence_vmtwin(m);
	if (!site->power[0][host].agent[0] || (!site->power[1][host].agent[0] && !last))
		return;
	for (int l = 0; l < CONFIG_FENCE_LEVELS; l++) {
		if (!site->power[l][host].agent[0])
			continue;
		power_id(site, l, host, id, sizeof id);
		element_level(topology, site->host[host], index++, id);
	}
	if (last)
		element_level(topology, site->host[host], index, CONFIG_TWIN);
}

/*
 * stonith-enabled is not set: it is Pacemaker's default, and newer versions warn about the name
 * that older ones know.
 */
void config_build_site(xmlNode *config, xmlNode *resources, xmlNode *constraints, xmlNode *topology,
		       const struct config_model *m, const struct config_wanted *wanted)
{
	const struct config_site *site = &m->site;
	bool shoot = false;
	for (int host = 0; host < CONFIG_HOSTS; host++) {
		for (int l = 0; l < CONFIG_FENCE_LEVELS; l++)
			if (site->power[l][host].agent[0]) {
				power(resources, constraints, m, l, host);
				shoot = true;
			}
		levels(topology, m, host);
	}
	if (config_model_uses_fence_vmtwin(m)) {
		twin(resources, m, wanted);
		if (wanted->others)
			element_only_on(constraints, site, CONFIG_TWIN);
	}
	element_property(config, "no-quorum-policy", wanted->pauses ? "freeze" : "stop");
	/*
	 * Both hosts would fence each other at the same moment, so the one with the VM goes first.
	 */
	if (shoot && !site->device_host[0])
		element_property(config, "priority-fencing-delay",
				 may_weigh_the_same(m) ? PRIORITY_DELAY_LONG : PRIORITY_DELAY);
}
