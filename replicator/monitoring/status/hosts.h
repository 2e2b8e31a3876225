/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host and the other one: their names, also while corosync does not run, and their states. */
#ifndef VMTWIN_MONITORING_STATUS_HOSTS_H
#define VMTWIN_MONITORING_STATUS_HOSTS_H

#include "cluster/pacemaker/state.h"
#include "monitoring/status/site.h"

struct status_names {
	char own[VT_HOST_NAME_MAX + 1], peer[VT_HOST_NAME_MAX + 1]; /* "": not known */
};

/*
 * Finds the names of this host and of the unit's other host. node is this host's name according to
 * vmtwind, or "" to use the kernel's host name. It is matched with the two hosts in the unit's
 * file, with or without a domain. Without a match, out->own is that name and out->peer is "".
 */
void status_find_names(const char *unit, const char *node, struct status_names *out);
/*
 * Sets the names and states in list->host, and list->update. crm is NULL if Pacemaker does not
 * answer.
 */
void status_judge_hosts(struct status_list *list, const struct pacemaker_state *crm);

#endif
