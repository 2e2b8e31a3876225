/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How much more memory the VMs may get, as far as this host is concerned. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_MEMORY_H
#define VMTWIN_CRM_CONFIG_SITE_READY_MEMORY_H

/*
 * Implements vmtwin-ready --spare-memory. Prints the KiB that would be left if all protected VMs
 * ran here. Returns 0, or VT_READY_EXIT_UNKNOWN.
 */
int ready_print_spare_memory(void);

#endif
