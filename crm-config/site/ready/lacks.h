/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_LACKS_H
#define VMTWIN_CRM_CONFIG_SITE_READY_LACKS_H

/* vmtwin-ready --lacks, for `vmtwin protect`: prints a line for each reason why the VM could not
 * start on this host. file and definition are paths. The exit code: 1 if there is one.
 * cluster/errand/lack.h has the format. */
int rd_print_lacks(const char *host, const char *unit, const char *file, const char *definition);

#endif
