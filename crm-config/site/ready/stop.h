/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host's answers to commands/job/may_stop.c, from a new look. Each returns 0, or prints the
 * reason and returns VT_READY_EXIT_NO or VT_READY_EXIT_UNKNOWN. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_STOP_H
#define VMTWIN_CRM_CONFIG_SITE_READY_STOP_H

/* No data ends with the unit's QEMU. unit "": with that of any unit. */
int rd_may_stop(const char *host, const char *unit);
/* The VM could be started here. Unless the file is empty, it has the definition of a backup, whose
 * files are not in the unit yet. */
int rd_may_start(const char *host, const char *unit, const char *file);

#endif
