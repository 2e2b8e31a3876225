/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Internals of the cluster check: findings, sums of times, queries on the facts, and the checks. */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CLUSTER_PARTS_H
#define VMTWIN_CRM_CONFIG_PLAN_CLUSTER_PARTS_H

#include "base/text/advice.h"
#include "crm-config/plan/cluster/check.h"

/* A lease must be longer by this than what a change of the membership takes. */
#define CONFIG_LEASE_RESERVE_MS 2000

/* A sum of times with its equation, such as "lease_ms 30 + token 3". The text is in seconds. */
struct config_sum {
	char text[400];
	uint64_t ms;
};
#define CONFIG_SECONDS_TEXT 24
/* Formats ms as seconds without trailing zeros or a unit, such as "3.6". Returns out. */
const char *config_seconds(uint64_t ms, char out[CONFIG_SECONDS_TEXT]);
/* Adds ms to the sum, and appends the term "name seconds" to its text. */
void config_sum_add(struct config_sum *s, const char *name, uint64_t ms);
/* Appends the total to the sum's text, such as " = 67.66 s". */
void config_sum_end(struct config_sum *s);

/*
 * Adds a finding with a printf-formatted text to out. If the list is full, it replaces a less
 * severe finding, or is only counted.
 */
void report_finding(struct findings *out, enum finding_severity severity, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Adds a finding like report_finding(), with the command that corrects it. Readiness recommends
 * that command too.
 */
void config_advise(struct findings *out, enum finding_severity severity, const char *command,
		   const char *fmt, ...) __attribute__((format(printf, 4, 5)));

/*
 * Returns the longest lease_ms of the units. Units on DRBD have no lease, so their values count
 * only if there are no other units.
 */
uint32_t config_longest_lease_ms(const struct config_facts *f);
/* Returns true if there are units and all of them have allow_unfenced = yes. */
bool config_all_unfenced(const struct config_facts *f);
/* Returns true if Pacemaker would use the device against any host of the units. */
bool config_device_used(const struct config_facts *f, const struct config_device *d);
/*
 * Returns true if Pacemaker would use the device against host: it is enabled, covers the host, and
 * is in one of the host's fencing levels if the host has any.
 */
bool config_used_against(const struct config_facts *f, const struct config_device *d,
			 const char *host);
/* Returns the fence device with that id, or NULL. */
const struct config_device *config_device_named(const struct config_cib *c, const char *id);
/* Returns true if the device loses power together with its host, as a BMC does. */
bool config_dies_with_host(const struct config_device *d);
/* Returns the first BMC that Pacemaker would use against host, or NULL. */
const struct config_device *config_bmc_against(const struct config_facts *f, const char *host);
/* Returns that BMC unless it has proven to be the host's own, or else NULL. */
const struct config_device *config_unproven_bmc(const struct config_facts *f, const char *host);
/* Returns true if host can be fenced, but only with a device that loses power together with it. */
bool config_bmc_only(const struct config_facts *f, const char *host);
/* Returns true if Pacemaker would use a fence_vmtwin device against a host of the units. */
bool config_uses_vmtwin(const struct config_facts *f);
/* Returns true if a fencing level names host as its target. */
bool config_has_levels(const struct config_cib *cib, const char *host);
/*
 * Returns the unit that r belongs to, or NULL if this host has no file for it. A VM on DRBD has no
 * unit parameter, and is matched by its id.
 */
const struct vt_unitconf *config_unit_of(const struct config_facts *f,
					 const struct config_resource *r);
/*
 * Sets s to the time that fence_vmtwin waits: the lease, the time to notice a lost host, drift and
 * reserve. The caller may add terms, and calls config_sum_end().
 */
void config_fence_sum(const struct config_facts *f, struct config_sum *s);

/* Checks corosync's addresses, times, votes and quorum device. Adds its findings to out. */
void config_check_quorum(const struct config_facts *f, struct findings *out);
/* Checks the witnesses of vmtwind.conf. Adds its findings to out. */
void config_check_witness(const struct config_facts *f, struct findings *out);
/* Checks that each host can be fenced, and that fencing is safe. Adds its findings to out. */
void config_check_fencing(const struct config_facts *f, struct findings *out);
/* Adds a warning to out if a host cannot be fenced once it has lost power. */
void config_check_power_loss(const struct config_facts *f, struct findings *out);
/* Checks the fence devices' actions, and fence_vmtwin's settings. Adds its findings to out. */
void config_check_devices(const struct config_facts *f, struct findings *out);
/* Checks the named units' hosts, leases and outdate timeouts. Adds its findings to out. */
void config_check_leases(const struct config_facts *f, struct findings *out);
/*
 * Checks self_fence and watchdog of vmtwind.conf, and adds its findings to out. The checks of the
 * host itself are in crm-config/site/host/.
 */
void config_check_host(const struct config_facts *f, struct findings *out);
/*
 * Checks the timeouts, failure handling and constraints of the units' resources. Adds its findings
 * to out.
 */
void config_check_operations(const struct config_facts *f, struct findings *out);
/* If the hosts have one ring, adds a finding to out on what its outage does to the guests. */
void config_check_outage(const struct config_facts *f, struct findings *out);
/*
 * Adds warnings to out for what prevents a failover: maintenance, standby, bans, and units that are
 * not applied.
 */
void config_check_failover(const struct config_facts *f, struct findings *out);
/* Adds warnings to out for the administrator's groups and constraints that would keep a VM off. */
void config_check_obstacles(const struct config_facts *f, struct findings *out);

#endif
