/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The check of automatic updates: they must not restart the cluster under running VMs. */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_UPDATES_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_UPDATES_H

#include <stdbool.h>

struct findings;

/* All zeros: neither program is installed. */
struct host_updates {
	bool unattended;   /* unattended-upgrades is installed */
	bool reboots;	   /* it reboots the host by itself */
	char unheld[64];   /* a package that it must not upgrade, but would; "": none */
	char waiting[400]; /* the packages that it leaves alone, and that have a newer version */
	bool needrestart_unaware; /* needrestart is installed, and lacks vmtwin's rules */
};

/*
 * Fills in updates from the output of `apt-config dump`, and from the space-separated list of
 * packages that have a newer version. Does no I/O.
 */
void host_updates_take(struct host_updates *updates, const char *configuration,
		       const char *upgradable);
/* Fills in updates from this host's apt and needrestart settings. May take several seconds. */
void host_inspect_updates(struct host_updates *updates);
/* Adds findings to out on whether automatic updates could restart the cluster or the host. */
void host_check_updates(const struct host_updates *updates, struct findings *out);

#endif
