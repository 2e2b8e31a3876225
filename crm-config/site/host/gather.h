/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out what the check judges: looks at this host, asks its daemons, pings the other one.
 * Changes nothing but for a file without a name in each store's file system, which is gone with the
 * process. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_GATHER_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_GATHER_H

#include "crm-config/site/host/host.h"

struct hc_wish {
	const char *unit_dir, *corosync_path, *host_path; /* for digests */
	/* look at the way to this host only; NULL: to each unit's other one */
	const char *peer;
	bool facts_only; /* what hc_facts_print prints, no more */
};

/*
 * f->corosync (without nodes if there is none yet), f->host and f->unit count; f->cib does not.
 * Takes less than 15 s: what does not end is left alone and told as late. Free the result by
 * hc_gather_free. NULL: no memory, told in fail.
 */
struct hc_host *hc_gather(const struct cf_facts *f, const struct hc_wish *wish,
			  struct vt_fail *fail);
void hc_gather_free(struct hc_host *host);
/* Wall clock, milliseconds since 1970. */
int64_t hc_wall_ms(void);

#endif
