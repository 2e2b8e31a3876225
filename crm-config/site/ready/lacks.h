/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports what this host lacks for a VM that is not a unit yet. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_LACKS_H
#define VMTWIN_CRM_CONFIG_SITE_READY_LACKS_H

/*
 * Implements vmtwin-ready --lacks, for `vmtwin protect`. Prints a line for each reason why the VM
 * could not start on this host, in the format of cluster/errand/lack.h. host is this host's name;
 * file and definition are the paths of the unit file and the domain's XML. Returns the exit code: 1
 * if there is such a reason or the check fails, else 0.
 */
int ready_print_lacks(const char *host, const char *unit, const char *file, const char *definition);

#endif
