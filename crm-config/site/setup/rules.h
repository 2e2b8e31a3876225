/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decisions of vmtwin setup by which something could be destroyed. Pure. */
#ifndef VMTWIN_CRM_CONFIG_SITE_SETUP_RULES_H
#define VMTWIN_CRM_CONFIG_SITE_SETUP_RULES_H

#include <stdio.h>

#include "crm-config/plan/model/corosync_conf.h"

enum setup_found {
	SETUP_UNKNOWN, /* of the other host: it does not accept the password */
	SETUP_NOTHING,
	SETUP_DEBIAN, /* the cluster of one host that Debian starts, untouched: it may be removed */
	SETUP_PAIR,   /* a cluster that has both hosts */
	SETUP_FOREIGN,
};
/* conf NULL: the host has no corosync.conf. resources: in its CIB, fence devices included. */
enum setup_found setup_judge_cluster(const struct cf_corosync *conf, unsigned resources,
				     const char *host, const char *other);

enum setup_power { SETUP_SILENT, SETUP_ON, SETUP_OFF };
enum setup_wiring { SETUP_UNPROVEN, SETUP_RIGHT, SETUP_SWAPPED };
/* One host has been shut down. What the BMCs that are configured for it and for the running host
 * say now; the first one has said "on" before. */
enum setup_wiring setup_judge_bmcs(enum setup_power of_stopped, enum setup_power of_running);

/* Writes the text of /etc/hosts with address in the place of Debian's 127.0.1.1 for that name.
 * False: there is no such line. */
bool setup_correct_hosts(FILE *out, const char *text, const char *name, const char *address);

#endif
