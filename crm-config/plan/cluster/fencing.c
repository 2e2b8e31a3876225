// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks that each host can be fenced, and that a successful fencing proves that the host is off.
 */
#include <string.h>
#include <strings.h>

#include "base/conf/timing.h"
#include "base/version.h"
#include "crm-config/plan/cluster/parts.h"

static bool level_has(const struct config_level *l, const char *device)
{
	for (unsigned i = 0; i < l->count; i++)
		if (strcmp(l->device[i], device) == 0)
			return true;
	return false;
}

bool config_has_levels(const struct config_cib *cib, const char *host)
{
	for (unsigned i = 0; i < cib->levels; i++)
		if (strcasecmp(cib->level[i].target, host) == 0)
			return true;
	return false;
}

bool config_used_against(const struct config_facts *f, const struct config_device *d,
			 const char *host)
{
	if (d->disabled || !config_device_covers(d, host))
		return false;
	if (!config_has_levels(f->cib, host))
		return true;
	for (unsigned i = 0; i < f->cib->levels; i++) {
		const struct config_level *l = &f->cib->level[i];
		if ((!l->target[0] || strcasecmp(l->target, host) == 0) && level_has(l, d->id))
			return true;
	}
	return false;
}

bool config_device_used(const struct config_facts *f, const struct config_device *d)
{
	for (unsigned i = 0; i < f->units; i++)
		if (config_used_against(f, d, f->unit[i].hosts[0]) ||
		    config_used_against(f, d, f->unit[i].hosts[1]))
			return true;
	return false;
}

bool config_uses_vmtwin(const struct config_facts *f)
{
	for (unsigned i = 0; i < f->cib->devices; i++)
		if (f->cib->device[i].vmtwin && config_device_used(f, &f->cib->device[i]))
			return true;
	return false;
}

/* Returns true for agents that report success and do nothing, or work only on a healthy host. */
static bool pretends(const char *agent)
{
	static const char *const names[] = {"fence_dummy", "null",	   "external/null",
					    "ssh",	   "external/ssh", "meatware"};
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
		if (strcmp(agent, names[i]) == 0)
			return true;
	return false;
}

/* Returns true if the host `by` can use some device against victim. */
static bool can_fence(const struct config_facts *f, const char *victim, const char *by)
{
	for (unsigned i = 0; i < f->cib->devices; i++) {
		const struct config_device *d = &f->cib->device[i];
		if (config_used_against(f, d, victim) && config_device_allowed(f->cib, d, by))
			return true;
	}
	return false;
}

/* Returns true if an earlier unit has the same hosts, so that each pair is reported once. */
static bool seen_before(const struct config_facts *f, unsigned at)
{
	const struct vt_unitconf *u = &f->unit[at];
	for (unsigned i = 0; i < at; i++)
		if (vt_unitconf_slot(&f->unit[i], u->hosts[0]) >= 0 &&
		    vt_unitconf_slot(&f->unit[i], u->hosts[1]) >= 0)
			return true;
	return false;
}

static void check_each_host(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->units; i++) {
		if (seen_before(f, i))
			continue;
		for (int k = 0; k < 2; k++) {
			const char *victim = f->unit[i].hosts[k], *by = f->unit[i].hosts[!k];
			if (!can_fence(f, victim, by))
				report_finding(out, FINDING_ERROR,
					       "%s has no fence device that it can use against "
					       "%s%s: when %s is lost, its VMs stay down; add the "
					       "host to pcmk_host_list, and see `pcs constraint "
					       "location` and `pcs stonith level`",
					       by, victim,
					       config_has_levels(f->cib, victim)
						   ? " in its fencing levels"
						   : "",
					       victim);
		}
	}
}

/* Checks that fencing is on and has a device. Returns false if there is no device to check. */
static bool check_present(const struct config_facts *f, struct findings *out)
{
	const char *unfenced = config_all_unfenced(f)
				   ? "; the units need fence_vmtwin even with allow_unfenced = yes"
				   : "";
	const char *enabled = f->cib->called[CONFIG_FENCING_ENABLED];
	unsigned used = 0;
	for (unsigned i = 0; i < f->cib->devices; i++)
		used += !f->cib->device[i].disabled;
	if (!f->cib->stonith_enabled)
		config_advise(out, FINDING_ERROR,
			      VT_SHELL("pcs", "property", "set", VT_WORD("%s=true", enabled)),
			      "%s = false: Pacemaker starts a lost host's VMs at once, 0 s after "
			      "it is lost, while they may still run there for the lease of %u s%s",
			      enabled, config_longest_lease_ms(f) / 1000, unfenced);
	if (used == 0)
		report_finding(out, FINDING_ERROR,
			       "fence devices: %u configured, 0 in use: when a host is lost, its "
			       "VMs are not started on the other one%s; see " VT_SECTION(
				   "Choose the fencing", "guide/INSTALL.md"),
			       f->cib->devices, unfenced);
	return used > 0;
}

/*
 * A VM on DRBD has no lease, so fence_vmtwin would report a host as down while the VM runs there.
 */
static void check_drbd(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; config_uses_vmtwin(f) && i < f->units; i++)
		if (f->unit[i].drbd)
			report_finding(out, FINDING_ERROR,
				       "storage of unit %s = drbd, but fence_vmtwin is used: it "
				       "relies on leases, which DRBD does not have, and would "
				       "report a host as down whose VM is still running; use power "
				       "fencing only (`pcs stonith delete`, and fence.HOST in the "
				       "units' files)",
				       f->unit[i].name);
}

/* fence_vmtwin has nothing but quorum and witnesses to tell the sides of a split apart. */
static void check_sides(const struct config_facts *f, struct findings *out)
{
	bool both = config_corosync_both_quorate(f->corosync);
	if (both && f->host->witness.count == 0 && config_uses_vmtwin(f)) {
		if (config_all_unfenced(f)) {
			report_finding(out, FINDING_WARNING,
				       "allow_unfenced = yes in all units: votes that a host needs "
				       "= 1, votes it has alone = 1, witnesses = 0: when the "
				       "network is split, both hosts write (a fork), and one copy "
				       "of each VM must be discarded; a quorum device or a witness "
				       "prevents this");
			return;
		}
		for (unsigned i = 0; i < f->units; i++)
			if (!f->unit[i].allow_unfenced)
				report_finding(out, FINDING_ERROR,
					       "fence_vmtwin: votes that a host needs = 1 "
					       "(two_node), votes it has alone = 1, witnesses = 0: "
					       "neither side of a split knows that it is cut off, "
					       "so fence_vmtwin refuses (unit %s does not have "
					       "allow_unfenced); add a quorum device or a witness: "
					       "`vmtwin setup` on both hosts",
					       f->unit[i].name);
		return;
	}
	const char *safeguard = "third vote";
	if (both)
		safeguard = f->host->witness.count ? "witness" : "fencing";
	for (unsigned i = 0; i < f->units; i++)
		if (f->unit[i].allow_unfenced)
			report_finding(out, FINDING_WARNING,
				       "allow_unfenced = yes in unit %s: it is not needed here, "
				       "and would allow a fork if the %s were removed one day; run "
				       "`vmtwin set %s allow_unfenced=no`",
				       f->unit[i].name, safeguard, f->unit[i].name);
}

static void check_policy(const struct config_facts *f, struct findings *out)
{
	const struct config_cib *c = f->cib;
	bool vmtwin = config_uses_vmtwin(f);
	if (strcmp(c->no_quorum, "ignore") == 0)
		config_advise(out, FINDING_ERROR, "pcs property set no-quorum-policy=stop",
			      "no-quorum-policy = ignore: a host that has lost quorum continues, "
			      "and fences the other one, as if it had quorum");
	else if (strcmp(c->no_quorum, "freeze") == 0 && c->others > 0)
		config_advise(out, FINDING_WARNING, "pcs property set no-quorum-policy=stop",
			      "no-quorum-policy = freeze: a host that is cut off keeps its %u "
			      "other resources (%s) running",
			      c->others, c->other);
	if (!c->startup_fencing)
		config_advise(out, FINDING_ERROR, "pcs property set startup-fencing=true",
			      "startup-fencing = false: when the cluster starts, it assumes that "
			      "hosts it does not see are off, and does not fence them");
	if (vmtwin && c->others > 0 && strcmp(c->fence_reaction, "panic") != 0)
		report_finding(out, FINDING_WARNING,
			       "%s = %s: a host that learns that it was fenced, but was not "
			       "switched off, leaves the cluster with its %u other resources (%s) "
			       "running; `pcs property set %s=panic`",
			       c->called[CONFIG_FENCING_REACTION], c->fence_reaction, c->others,
			       c->other, c->called[CONFIG_FENCING_REACTION]);
}

static void check_sbd(const struct config_facts *f, struct findings *out)
{
	const char *timeout = f->cib->called[CONFIG_FENCING_WATCHDOG_TIMEOUT];
	if (f->host->watchdog[0] && (f->cib->have_watchdog || f->cib->watchdog_timeout_ms != 0))
		report_finding(out, FINDING_ERROR,
			       "watchdog = %s in vmtwind.conf, but sbd runs here (have-watchdog, "
			       "%s) and also uses one: only one program can use a watchdog; remove "
			       "one of the two",
			       f->host->watchdog, timeout);
	if (f->cib->watchdog_timeout_ms == 0)
		return;
	if (config_corosync_both_quorate(f->corosync))
		report_finding(out, FINDING_ERROR,
			       "%s is set, but a host alone is quorate (votes 1 >= quorum 1): sbd "
			       "without a disk never resets a host that is cut off; add a quorum "
			       "device, or set %s=0",
			       timeout, timeout);
	else
		report_finding(out, FINDING_WARNING,
			       "%s is set: Pacemaker assumes after this time that a lost host is "
			       "off; it must be longer than SBD_WATCHDOG_TIMEOUT of both hosts "
			       "(/etc/default/sbd), which this check does not read",
			       timeout);
}

const struct config_device *config_device_named(const struct config_cib *c, const char *id)
{
	for (unsigned i = 0; i < c->devices; i++)
		if (strcmp(c->device[i].id, id) == 0)
			return &c->device[i];
	return NULL;
}

static void check_levels(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->levels; i++) {
		const struct config_level *l = &f->cib->level[i];
		bool twin = false, other = false;
		for (unsigned k = 0; k < l->count; k++) {
			const struct config_device *d = config_device_named(f->cib, l->device[k]);
			if (!d || d->disabled)
				report_finding(out, FINDING_ERROR,
					       "fencing level %u of %s contains %s, which %s: the "
					       "level always fails; see `pcs stonith level "
					       "config`, and correct it",
					       l->index, l->target, l->device[k],
					       d ? "is disabled"
						 : "is not a fence device of this cluster");
			twin |= d && d->vmtwin;
			other |= d && !d->vmtwin;
		}
		if (twin && other)
			report_finding(out, FINDING_WARNING,
				       "fencing level %u of %s has fence_vmtwin and %u more: all "
				       "devices of a level must succeed, so the level fails if the "
				       "power device fails; put fence_vmtwin into a later level of "
				       "its own",
				       l->index, l->target, l->count - 1);
	}
}

/* Returns the first fence_vmtwin or power device that is used against the host, or NULL. */
static const struct config_device *first_against(const struct config_facts *f, const char *host,
						 bool vmtwin)
{
	for (unsigned i = 0; i < f->cib->devices; i++)
		if (f->cib->device[i].vmtwin == vmtwin &&
		    config_used_against(f, &f->cib->device[i], host))
			return &f->cib->device[i];
	return NULL;
}

/* Returns true if a level selects hosts by a pattern or an attribute, which is not evaluated. */
static bool has_pattern_levels(const struct config_cib *cib)
{
	for (unsigned i = 0; i < cib->levels; i++)
		if (!cib->level[i].target[0])
			return true;
	return false;
}

static void check_order(const struct config_facts *f, const char *host, struct findings *out)
{
	const struct config_device *power = first_against(f, host, false),
				   *twin = first_against(f, host, true);
	if (power && twin && !config_has_levels(f->cib, host) && !has_pattern_levels(f->cib))
		report_finding(out, FINDING_WARNING,
			       "fence devices of %s: %s and %s (fence_vmtwin), but no fencing "
			       "levels: either may be used first, and fence_vmtwin takes longer; "
			       "`pcs stonith level add 1 %s %s` and `pcs stonith level add 2 %s "
			       "%s`",
			       host, power->id, twin->id, host, power->id, host, twin->id);
}

static void check_orders(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->units; i++)
		for (int k = 0; k < 2 && !seen_before(f, i); k++)
			check_order(f, f->unit[i].hosts[k], out);
}

/* ---- both shoot each other ------------------------------------------------------------------- */

/* The longest fixed delay, and the longest random part, of power devices against a host. */
static void power_delay(const struct config_facts *f, const char *victim, uint32_t *base,
			uint32_t *span, bool *any)
{
	*base = *span = 0;
	*any = false;
	for (unsigned i = 0; i < f->cib->devices; i++) {
		const struct config_device *d = &f->cib->device[i];
		if (d->vmtwin || !config_used_against(f, d, victim))
			continue;
		uint32_t b = config_device_base_ms(d, victim);
		if (d->delay_max_ms && b > d->delay_max_ms)
			b = d->delay_max_ms;
		uint32_t fixed = b + d->delay_ms;
		uint32_t random = d->delay_max_ms > b ? d->delay_max_ms - b : 0;
		*any = true;
		*base = fixed > *base ? fixed : *base;
		*span = random > *span ? random : *span;
	}
}

static bool some_priority(const struct config_cib *c)
{
	for (unsigned i = 0; i < c->resources; i++)
		if (!c->resource[i].drbd && c->resource[i].priority > 0)
			return true;
	return false;
}

static unsigned vms(const struct config_cib *cib)
{
	unsigned count = 0;
	for (unsigned i = 0; i < cib->resources; i++)
		count += !cib->resource[i].mirror;
	return count;
}

/* differ is true if the devices' own delays differ between the two hosts. */
static void check_priority_delay(const struct config_facts *f, uint32_t longest_ms, bool differ,
				 struct findings *out)
{
	char delay[CONFIG_SECONDS_TEXT], twice[CONFIG_SECONDS_TEXT];
	uint32_t ms = f->cib->priority_delay_ms;
	config_seconds(ms, delay);
	if (!some_priority(f->cib))
		config_advise(out, FINDING_ERROR, "pcs resource meta VM priority=10",
			      "priority-fencing-delay = %s s, but none of vmtwin's resources has a "
			      "priority: neither host is delayed, and both fence each other",
			      delay);
	else if (longest_ms > 0 && ms < 2 * longest_ms)
		report_finding(out, FINDING_WARNING,
			       "priority-fencing-delay = %s s < 2 x the devices' own delay = %s s: "
			       "it may be too short to decide which host fences first; set a "
			       "longer delay",
			       delay, config_seconds(2ull * longest_ms, twice));
	else if (vms(f->cib) > 1 && !differ)
		report_finding(out, FINDING_WARNING,
			       "priority-fencing-delay = %s s has no effect while both hosts have "
			       "VMs of the same priority: they then fence each other; set "
			       "pcmk_delay_base=2s on one host's device, and "
			       "priority-fencing-delay=4s",
			       delay);
	else if (f->cib->other_priority > 0)
		report_finding(out, FINDING_WARNING,
			       "priority-fencing-delay = %s s: %s has priority %d and counts for "
			       "its host like a VM: the hosts may have the same priority and fence "
			       "each other, or the host with the VM is fenced; `pcs resource meta "
			       "%s priority=0`",
			       delay, f->cib->other_weighty, f->cib->other_priority,
			       f->cib->other_weighty);
	else
		report_finding(out, FINDING_OK,
			       "priority-fencing-delay = %s s: the host with the VM fences first "
			       "(this delay is not part of the devices' timeouts)",
			       delay);
}

static void check_duel(const struct config_facts *f, const struct vt_unitconf *u,
		       struct findings *out)
{
	uint32_t base[2], span[2];
	bool any[2];
	char a[CONFIG_SECONDS_TEXT], b[CONFIG_SECONDS_TEXT];
	for (int i = 0; i < 2; i++)
		power_delay(f, u->hosts[i], &base[i], &span[i], &any[i]);
	if (!any[0] || !any[1])
		return;
	uint32_t longest =
	    base[0] + span[0] > base[1] + span[1] ? base[0] + span[0] : base[1] + span[1];
	config_seconds(base[0], a);
	config_seconds(base[1], b);
	if (f->cib->priority_delay_ms > 0)
		check_priority_delay(f, longest, base[0] != base[1] || span[0] != span[1], out);
	else if (base[0] != base[1])
		report_finding(out, FINDING_OK,
			       "delay of fencing: against %s %s s, against %s %s s: one host "
			       "fences first",
			       u->hosts[0], a, u->hosts[1], b);
	else if (span[0] > 0 || span[1] > 0)
		report_finding(out, FINDING_WARNING,
			       "delay of fencing: against %s %s s, against %s %s s, and a random "
			       "part up to %u s: both hosts fence each other if the random parts "
			       "are similar; `pcs property set priority-fencing-delay=2s`, or "
			       "pcmk_delay_base on one",
			       u->hosts[0], a, u->hosts[1], b,
			       (span[0] > span[1] ? span[0] : span[1]) / 1000);
	else
		report_finding(out, FINDING_ERROR,
			       "delay of fencing: against %s %s s, against %s %s s, "
			       "priority-fencing-delay 0 s: when the network fails, both hosts "
			       "have quorum and fence each other; `pcs property set "
			       "priority-fencing-delay=2s` (and a priority for the VM), or "
			       "pcmk_delay_base on one",
			       u->hosts[0], a, u->hosts[1], b);
}

uint32_t config_missing_delay_s(const struct config_facts *f)
{
	uint32_t base[2], span[2];
	bool any[2];
	if (!f->cib->stonith_enabled || f->cib->priority_delay_ms > 0 ||
	    !config_corosync_both_quorate(f->corosync))
		return 0;
	for (int i = 0; i < 2; i++)
		power_delay(f, f->unit[0].hosts[i], &base[i], &span[i], &any[i]);
	if (!any[0] || !any[1] || base[0] != base[1] || span[0] > 0 || span[1] > 0)
		return 0;
	return base[0] > 1000 ? (2 * base[0] + 999) / 1000 : 2;
}

void config_check_fencing(const struct config_facts *f, struct findings *out)
{
	check_policy(f, out);
	check_sbd(f, out);
	if (!check_present(f, out))
		return;
	check_each_host(f, out);
	check_drbd(f, out);
	check_sides(f, out);
	check_levels(f, out);
	check_orders(f, out);
	config_check_power_loss(f, out);
	for (unsigned i = 0; i < f->cib->devices; i++)
		if (!f->cib->device[i].disabled && pretends(f->cib->device[i].agent))
			report_finding(out, FINDING_ERROR,
				       "fence device %s (%s) reports success without switching "
				       "anything off: the VM would run on both hosts; remove the "
				       "device",
				       f->cib->device[i].id, f->cib->device[i].agent);
	for (unsigned i = 0; i < f->units; i++)
		if (config_corosync_both_quorate(f->corosync) && !seen_before(f, i))
			check_duel(f, &f->unit[i], out);
}
