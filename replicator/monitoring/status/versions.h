/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What status makes of hosts with different versions (base/report/versions.h). */
#ifndef VMTWIN_MONITORING_STATUS_VERSIONS_H
#define VMTWIN_MONITORING_STATUS_VERSIONS_H

#include "base/report/versions.h"
#include "cluster/pacemaker/verdict.h"
#include "monitoring/status/site.h"

/* Returns true if the other host's Pacemaker would refuse that of list->host[host]. */
bool sv_is_too_old(const struct sv_list *list, int host);
/* If the cause advises starting the cluster on a host that is too old, it gets the upgrade instead.
 */
void sv_blame_version(const struct sv_list *list, struct vm_cause *cause);
/* Words the difference, its cost and its cure. Returns false if there is none. */
bool sv_versions_differ(const struct sv_list *list, char text[VT_VERSIONS_TEXT]);
/* Prints that as a line, if there is a difference. */
void sv_print_versions(FILE *out, const struct sv_list *list);

#endif
