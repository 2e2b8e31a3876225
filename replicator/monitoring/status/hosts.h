/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host and the other one: their names, also while corosync does not run, and their states. */
#ifndef VMTWIN_MONITORING_STATUS_HOSTS_H
#define VMTWIN_MONITORING_STATUS_HOSTS_H

#include "cluster/pacemaker/state.h"
#include "monitoring/status/site.h"

struct ch_names {
	char own[VT_HOST_NAME_MAX + 1], peer[VT_HOST_NAME_MAX + 1]; /* "": not known */
};

/*
 * node: what vmtwind says, "" if it doesn't know. Then it is the one of the unit's two hosts that
 * has this machine's host name, with or without a domain; else the host name.
 */
void ch_find(const char *unit, const char *node, struct ch_names *out);
/* Fills list->host. crm NULL: Pacemaker does not answer. */
void sv_judge_hosts(struct sv_list *list, const struct pacemaker_state *crm);

#endif
