/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The decisions of vmtwin setup that could destroy something. They do not access the system. */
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
/*
 * Classifies the cluster that a host has. conf is its corosync.conf, or NULL if it has none;
 * resources is the number in its CIB, including fence devices. Returns SETUP_PAIR if conf has both
 * host and other, and never SETUP_UNKNOWN.
 */
enum setup_found setup_judge_cluster(const struct config_corosync *conf, unsigned resources,
				     const char *host, const char *other);

enum setup_power { SETUP_SILENT, SETUP_ON, SETUP_OFF };
enum setup_wiring { SETUP_UNPROVEN, SETUP_RIGHT, SETUP_SWAPPED };
/*
 * Decides whether the BMCs belong to the right hosts, after one host was shut down. The arguments
 * are the power states now reported by the BMCs configured for the stopped and for the running
 * host; the first reported "on" before. Returns SETUP_RIGHT, SETUP_SWAPPED or SETUP_UNPROVEN.
 */
enum setup_wiring setup_judge_bmcs(enum setup_power of_stopped, enum setup_power of_running);
/*
 * Decides the same from UUIDs in hexadecimal, which may be "": the one that a host's BMC tells,
 * that host's own, and the other host's.
 */
enum setup_wiring setup_judge_uuid(const char *of_bmc, const char *of_host, const char *of_other);

/*
 * Copies text, the content of /etc/hosts, to out, with address in place of Debian's 127.0.1.1 on
 * the line for name. Returns true if there was such a line.
 */
bool setup_correct_hosts(FILE *out, const char *text, const char *name, const char *address);

#endif
