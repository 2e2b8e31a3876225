// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Checks the actions of each fence device; the timeouts, hosts and constraints of fence_vmtwin; and
 * how the host resets itself (self_fence and the watchdog).
 */
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/conf/timing.h"
#include "crm-config/plan/cluster/parts.h"

#define LEASE_MIN_MS 5000 /* vmtwin-unit(5) */

/* The delay that Pacemaker adds before the device's action: pcmk_delay_max is the limit of both. */
static uint32_t own_delay_ms(const struct config_facts *f, const struct config_device *d,
			     const char **name)
{
	uint32_t longest = d->delay_max_ms;
	*name = "pcmk_delay_max";
	if (longest > 0)
		return longest;
	*name = "pcmk_delay_base";
	for (unsigned i = 0; i < f->units; i++)
		for (int k = 0; k < 2; k++) {
			uint32_t ms = config_device_base_ms(d, f->unit[i].hosts[k]);
			longest = ms > longest ? ms : longest;
		}
	return longest;
}

/*
 * Returns the longest lease that fits limit_ms, rounded down to whole seconds, or 0 if none does.
 */
static uint32_t lease_that_fits_ms(const struct config_facts *f, uint64_t limit_ms,
				   uint64_t rest_ms)
{
	uint64_t room = limit_ms > rest_ms ? (limit_ms - rest_ms) * 500 / 501 / 1000 * 1000 : 0;
	return room >= LEASE_MIN_MS && room < config_longest_lease_ms(f) ? (uint32_t)room : 0;
}

static void check_limit(const struct config_facts *f, const struct config_device *d,
			const char *action, uint32_t given_ms, struct findings *out)
{
	struct config_sum s;
	const char *delay_name;
	char limit_text[CONFIG_SECONDS_TEXT], what[256];
	uint32_t limit = given_ms ? given_ms : f->cib->stonith_timeout_ms,
		 delay = own_delay_ms(f, d, &delay_name);
	config_seconds(limit, limit_text);
	if (given_ms)
		snprintf(what, sizeof what, "pcmk_%s_timeout of %s = %s s", action, d->id,
			 limit_text);
	else
		snprintf(what, sizeof what, "pcmk_%s_timeout of %s = %s s (%s)", action, d->id,
			 limit_text, f->cib->called[CONFIG_FENCING_TIMEOUT]);
	config_fence_sum(f, &s);
	if (d->delay_ms)
		config_sum_add(&s, "delay", d->delay_ms);
	if (delay)
		config_sum_add(&s, delay_name, delay);
	config_sum_end(&s);
	uint64_t need = s.ms + CONFIG_FENCE_RESERVE_MS;
	if (limit >= need) {
		report_finding(out, FINDING_OK, "%s >= %s, and 5 s of reserve", what, s.text);
		return;
	}
	uint32_t lease = lease_that_fits_ms(f, limit,
					    need - config_longest_lease_ms(f) -
						config_longest_lease_ms(f) / 500);
	const char *longer =
	    VT_SHELL("pcs", "stonith", "update", d->id,
		     VT_WORD("pcmk_%s_timeout=%us", action, (unsigned)((need + 999) / 1000)));
	if (lease)
		report_finding(out, FINDING_ERROR,
			       "%s, but fencing takes at least %s, and 5 s of reserve; `%s`, or "
			       "lease_ms = %u in the units' files",
			       what, s.text, longer, lease);
	else
		config_advise(out, FINDING_ERROR, longer,
			      "%s, but fencing takes at least %s, and 5 s of reserve", what,
			      s.text);
}

static void check_hosts(const struct config_facts *f, const struct config_device *d,
			struct findings *out)
{
	for (unsigned i = 0; i < f->units; i++)
		for (int k = 0; k < 2; k++) {
			const char *host = f->unit[i].hosts[k];
			if (!config_device_covers(d, host))
				config_advise(out, FINDING_ERROR,
					      VT_SHELL("pcs", "stonith", "update", d->id,
						       VT_WORD("pcmk_host_list=%s %s",
							       f->unit[i].hosts[0],
							       f->unit[i].hosts[1])),
					      "pcmk_host_list of %s = '%s' lacks %s, a host of "
					      "unit %s: the device can't fence that host",
					      d->id, d->hosts, host, f->unit[i].name);
			if (!config_device_allowed(f->cib, d, host))
				report_finding(out, FINDING_ERROR,
					       "location constraints keep %s off %s (or the "
					       "cluster is not symmetric): fence_vmtwin asks "
					       "vmtwind on its own host, so each host must be able "
					       "to run it; see `pcs constraint location`, and "
					       "remove the ban",
					       d->id, host);
		}
}

/*
 * Returns false for a replacement of off or reboot that does not prove that the host is off.
 * fence_vmtwin has only these two actions. Power agents may have more that switch a host off
 * (cycle, diag), but those listed here never do.
 */
static bool action_ok(const struct config_device *d, const char *action)
{
	static const char *const idle[] = {"on",	   "enable",	  "status",   "monitor",
					   "list",	   "list-status", "metadata", "meta-data",
					   "validate-all", "start",	  "stop",     "manpage",
					   "unfence"};
	if (!action[0] || strcasecmp(action, "reboot") == 0 || strcasecmp(action, "off") == 0)
		return true;
	for (size_t i = 0; i < sizeof idle / sizeof idle[0]; i++)
		if (strcasecmp(action, idle[i]) == 0)
			return false;
	return !d->vmtwin;
}

static void check_actions(const struct config_device *d, struct findings *out)
{
	if (action_ok(d, d->reboot_action) && action_ok(d, d->off_action))
		return;
	config_advise(out, FINDING_ERROR,
		      VT_SHELL("pcs", "stonith", "update", d->id,
			       "pcmk_reboot_action=", "pcmk_off_action="),
		      "pcmk_reboot_action = '%s', pcmk_off_action = '%s' of %s: %s",
		      d->reboot_action, d->off_action, d->id,
		      d->vmtwin ? "anything but reboot and off succeeds after 0 s, with no proof"
				: "it succeeds although the host is not off: the VM would run on "
				  "both hosts");
}

static void check_twin(const struct config_facts *f, const struct config_device *d,
		       struct findings *out)
{
	check_limit(f, d, "reboot", d->reboot_ms, out);
	check_limit(f, d, "off", d->off_ms, out);
	check_hosts(f, d, out);
	if (!d->monitored)
		report_finding(out, FINDING_WARNING,
			       "%s has no monitor: a fault (vmtwind stopped, wrong witness) is "
			       "noticed only when the device is needed; `pcs stonith update %s op "
			       "monitor interval=60s`",
			       d->id, d->id);
}

/* Returns true if the rule lets the resource run on both hosts of the units. */
static bool leaves_hosts(const struct config_facts *f, const struct config_location *l)
{
	for (int h = 0; h < CONFIG_ONLY_HOSTS; h++)
		if (strcasecmp(f->unit[0].hosts[h], l->only[0]) != 0 &&
		    strcasecmp(f->unit[0].hosts[h], l->only[1]) != 0)
			return false;
	return true;
}

static void warn_rules(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->locations; i++) {
		const struct config_location *l = &f->cib->location[i];
		for (unsigned k = 0; k < f->cib->devices; k++)
			if (l->rule && !leaves_hosts(f, l) &&
			    strcmp(l->rsc, f->cib->device[k].id) == 0)
				report_finding(out, FINDING_WARNING,
					       "a location constraint of %s has a rule, which this "
					       "check does not evaluate: make sure that each host "
					       "can use the device",
					       l->rsc);
	}
}

void config_check_devices(const struct config_facts *f, struct findings *out)
{
	for (unsigned i = 0; i < f->cib->devices; i++) {
		const struct config_device *d = &f->cib->device[i];
		bool used = config_device_used(f, d);
		if (strcmp(d->hosts, CONFIG_WRONG_BMC) == 0)
			report_finding(out, FINDING_WARNING,
				       "fence device %s is not used, because its BMC has failed "
				       "the test of vmtwin setup; on both hosts: `vmtwin setup "
				       "--bmc HOST=ADDRESS`",
				       d->id);
		if (used)
			check_actions(d, out);
		if (!d->vmtwin || d->disabled)
			continue;
		if (used)
			check_twin(f, d, out);
		else
			report_finding(out, FINDING_WARNING,
				       "%s (fence_vmtwin) is not used for any host of these units: "
				       "it is in none of their fencing levels, or pcmk_host_list "
				       "has other hosts; `pcs stonith level add 2 HOST %s`",
				       d->id, d->id);
	}
	warn_rules(f, out);
}

/* ---- the host's own end ---------------------------------------------------------------------- */

/*
 * This is vmtwind's own rule (cluster/master/fencing/end.c). It does not arm a watchdog whose
 * timeout exceeds half of nine tenths of the lease. It feeds the watchdog only as long as that
 * would still fire within those nine tenths, so a host without proof is reset, whether it hangs or
 * is cut off.
 */
static bool watchdog_armed(const struct config_facts *f)
{
	return f->host->watchdog[0] &&
	       2ull * f->host->watchdog_ms <= vt_timing_own_ms(config_longest_lease_ms(f));
}

static void check_watchdog(const struct config_facts *f, struct findings *out)
{
	char seconds[CONFIG_SECONDS_TEXT], twice[CONFIG_SECONDS_TEXT],
	    own_text[CONFIG_SECONDS_TEXT];
	uint32_t own = vt_timing_own_ms(config_longest_lease_ms(f));
	char shorter[64] = "";
	config_seconds(f->host->watchdog_ms, seconds);
	config_seconds(2ull * f->host->watchdog_ms, twice);
	config_seconds(own, own_text);
	if (own / 2000 >= VT_WATCHDOG_MIN_S)
		snprintf(shorter, sizeof shorter, "watchdog_timeout_s = %u or less, or ",
			 own / 2000);
	if (!watchdog_armed(f))
		report_finding(out, FINDING_ERROR,
			       "watchdog: 2 x watchdog_timeout_s %s = %s s > nine tenths of the "
			       "longest lease_ms, %s s: vmtwind does not use the watchdog, and a "
			       "host that hangs is not reset; set %slease_ms = %llu",
			       seconds, twice, own_text, shorter,
			       (2ull * f->host->watchdog_ms * 10 + 8999) / 9000 * 1000);
	else
		report_finding(out, FINDING_OK,
			       "watchdog: 2 x watchdog_timeout_s %s = %s s <= nine tenths of the "
			       "longest lease_ms, %s s: a host that hangs or has no proof for that "
			       "long is reset",
			       seconds, twice, own_text);
}

void config_check_host(const struct config_facts *f, struct findings *out)
{
	const struct config_cib *c = f->cib;
	char own[CONFIG_SECONDS_TEXT];
	if (f->host->watchdog[0])
		check_watchdog(f, out);
	if (!config_uses_vmtwin(f) || c->others == 0)
		return;
	if (!f->host->self_fence && !watchdog_armed(f))
		report_finding(out, FINDING_ERROR,
			       "self_fence = no and no active watchdog, but %u other resources "
			       "(%s): after fence_vmtwin has succeeded, Pacemaker starts them too, "
			       "but the host that is cut off may still run them, because they have "
			       "no lease; set self_fence = yes and watchdog = /dev/watchdog in "
			       "vmtwind.conf on both hosts",
			       c->others, c->other);
	else if (!watchdog_armed(f))
		report_finding(out, FINDING_WARNING,
			       "self_fence = yes without a watchdog, and %u other resources (%s): "
			       "a host that hangs can't reset itself after %s s, and may still run "
			       "them when it continues; set watchdog = /dev/watchdog",
			       c->others, c->other,
			       config_seconds(vt_timing_own_ms(config_longest_lease_ms(f)), own));
	else
		report_finding(out, FINDING_OK,
			       "self_fence = %s and a watchdog: the host's %u other resources (%s) "
			       "are stopped with the host, at most %s s after its last proof",
			       f->host->self_fence ? "yes" : "no", c->others, c->other,
			       config_seconds(vt_timing_own_ms(config_longest_lease_ms(f)), own));
}
