/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gathers the facts for the host check: inspects this host, queries its daemons, and pings the
 * other host. It changes nothing, apart from an unnamed file in each store's file system that
 * disappears with the process.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_GATHER_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_GATHER_H

#include "crm-config/site/host/host.h"

/* The options of host_gather(). */
struct host_gather_options {
	const char *unit_dir, *corosync_path, *host_path; /* for digests */
	/* Test the network paths to this host only; NULL: to each unit's other host. */
	const char *peer;
	bool facts_only; /* what host_facts_print prints, no more */
};

/*
 * Gathers the facts about this host in less than 15 s; a part that does not finish is marked
 * HOST_TIMED_OUT. It uses f->corosync (without nodes if there is no cluster yet), f->host and
 * f->unit, but not f->cib. Returns the result, which the caller frees with host_gather_free(), or
 * NULL with the reason in fail if memory runs out.
 */
struct host_inventory *host_gather(const struct config_facts *f,
				   const struct host_gather_options *options, struct vt_fail *fail);
/* Frees a result of host_gather(). host may be NULL. */
void host_gather_free(struct host_inventory *host);
/* Returns the wall clock in milliseconds since 1970. */
int64_t host_wall_ms(void);

#endif
