/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports in status that the hosts have different versions (base/ready/versions.h). */
#ifndef VMTWIN_MONITORING_STATUS_VERSIONS_H
#define VMTWIN_MONITORING_STATUS_VERSIONS_H

#include "base/ready/versions.h"
#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/site.h"

/* Returns true if the other host's Pacemaker would refuse that of list->host[host]. */
bool status_is_too_old(const struct status_list *list, int host);
/*
 * Replaces the cause's text by the advice to upgrade, and clears its command, if it advises
 * starting the cluster on a host that is too old to join.
 */
void status_blame_version(const struct status_list *list, struct vm_cause *cause);
/*
 * Returns true if the hosts' versions differ, and then writes the difference, its effect and its
 * remedy to text.
 */
bool status_versions_differ(const struct status_list *list, char text[VT_VERSIONS_TEXT]);
/* Prints the text of status_versions_differ(), if the hosts' versions differ. */
void status_print_versions(FILE *out, const struct status_list *list);

#endif
