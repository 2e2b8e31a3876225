// SPDX-License-Identifier: GPL-2.0-or-later
/* Can a host still be fenced when its plug is pulled? */
#include <string.h>
#include <strings.h>

#include "base/report/ready.h"
#include "crm-config/plan/cluster/parts.h"
#include "crm-config/plan/model/model.h"

bool cf_dies_with_host(const struct cf_device *d)
{
	return cf_bmc_kind(d->agent) != CF_NO_BMC;
}

/* All devices of a level must succeed. */
static bool level_survives(const struct cf_facts *f, const struct cf_level *l, const char *host)
{
	for (unsigned i = 0; i < l->count; i++) {
		const struct cf_device *d = cf_device_named(f->cib, l->device[i]);
		if (!d || cf_dies_with_host(d) || !cf_used_against(f, d, host))
			return false;
	}
	return !l->target[0] || strcasecmp(l->target, host) == 0;
}

bool cf_bmc_only(const struct cf_facts *f, const char *host)
{
	const struct cf_cib *cib = f->cib;
	bool bmc = false, survives = cib->watchdog_timeout_ms != 0; /* sbd */
	for (const struct cf_device *d = cib->device; d < cib->device + cib->devices; d++) {
		if (!cf_used_against(f, d, host))
			continue;
		bmc |= cf_dies_with_host(d);
		survives |= !cf_dies_with_host(d) && !cf_has_levels(cib, host);
	}
	for (unsigned i = 0; i < cib->levels; i++)
		survives |= level_survives(f, &cib->level[i], host);
	return bmc && !survives;
}

void cf_check_power_loss(const struct cf_facts *f, struct cf_findings *out)
{
	bool bmc_only = false, drbd = false;
	for (const struct vt_unitconf *u = f->unit; u < f->unit + f->units; u++) {
		bmc_only |= cf_bmc_only(f, u->hosts[0]) || cf_bmc_only(f, u->hosts[1]);
		drbd |= u->drbd;
	}
	if (bmc_only)
		cf_report(out, CF_WARNING, "%s",
			  drbd ? VT_BMC_RISK ". With DRBD, only a switchable power strip as a "
					     "second fencing level changes that"
			       : VT_BMC_NOTE);
}
