/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What this host and the other one are called in the cluster, also while corosync doesn't run. */
#ifndef VMTWIN_STATUS_HOSTS_H
#define VMTWIN_STATUS_HOSTS_H

#include "base/conf/unitconf.h"

struct ch_names {
	char own[VT_HOST_NAME_MAX + 1], peer[VT_HOST_NAME_MAX + 1]; /* "": not known */
};

/*
 * node: what vmtwind says, "" if it doesn't know. Then it is the one of the unit's two hosts that
 * has this machine's host name, with or without a domain; else the host name.
 */
void ch_find(const char *unit, const char *node, struct ch_names *out);

#endif
