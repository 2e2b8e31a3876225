// SPDX-License-Identifier: GPL-2.0-or-later
/* Checks whether a host can still be fenced after it has lost power. */
#include <string.h>
#include <strings.h>

#include "base/ready/ready.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"

bool config_dies_with_host(const struct config_device *d)
{
	return config_bmc_kind(d->agent) != CONFIG_NO_BMC;
}

const struct config_device *config_bmc_against(const struct config_facts *f, const char *host)
{
	const struct config_cib *cib = f->cib;
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++)
		if (config_dies_with_host(d) && config_used_against(f, d, host))
			return d;
	return NULL;
}

const struct config_device *config_unproven_bmc(const struct config_facts *f, const char *host)
{
	const struct config_cib *cib = f->cib;
	const struct config_device *d = config_bmc_against(f, host);
	for (const struct config_proof *p = cib->proof; d && p < cib->proof + cib->proofs; p++)
		if (strcmp(p->host, host) == 0 && strcmp(p->address, d->address) == 0)
			return NULL;
	return d;
}

/* All devices of a level must succeed. */
static bool level_survives(const struct config_facts *f, const struct config_level *l,
			   const char *host)
{
	for (unsigned i = 0; i < l->count; i++) {
		const struct config_device *d = config_device_named(f->cib, l->device[i]);
		if (!d || config_dies_with_host(d) || !config_used_against(f, d, host))
			return false;
	}
	return !l->target[0] || strcasecmp(l->target, host) == 0;
}

bool config_bmc_only(const struct config_facts *f, const char *host)
{
	const struct config_cib *cib = f->cib;
	bool bmc = false, survives = cib->watchdog_timeout_ms != 0; /* sbd */
	for (const struct config_device *d = cib->device; d < cib->device + cib->devices; d++) {
		if (!config_used_against(f, d, host))
			continue;
		bmc |= config_dies_with_host(d);
		survives |= !config_dies_with_host(d) && !config_has_levels(cib, host);
	}
	for (unsigned i = 0; i < cib->levels; i++)
		survives |= level_survives(f, &cib->level[i], host);
	return bmc && !survives;
}

void config_check_power_loss(const struct config_facts *f, struct findings *out)
{
	bool bmc_only = false, drbd = false;
	for (const struct vt_unitconf *u = f->unit; u < f->unit + f->units; u++) {
		bmc_only |= config_bmc_only(f, u->hosts[0]) || config_bmc_only(f, u->hosts[1]);
		drbd |= u->drbd;
	}
	if (bmc_only)
		report_finding(out, FINDING_WARNING, "%s",
			       drbd ? VT_BMC_RISK ". With DRBD, only a switchable power strip as a "
						  "second fencing level changes that"
				    : VT_BMC_NOTE);
}
