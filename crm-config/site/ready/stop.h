/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host's answers to commands/job/may_stop.c, each from a fresh check. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_STOP_H
#define VMTWIN_CRM_CONFIG_SITE_READY_STOP_H

/*
 * Checks that no data is lost if the unit's QEMU ends; unit "" means all units. host is this host's
 * name. Returns 0, VT_READY_EXIT_NO after printing the reason, or VT_READY_EXIT_UNKNOWN if it
 * cannot check.
 */
int ready_may_stop(const char *host, const char *unit);
/*
 * Checks that the unit's VM could start on this host, called host. file is a path; unless that file
 * is empty, it holds the definition from a backup whose files are not in the unit yet. Returns 0,
 * VT_READY_EXIT_NO after printing the reason, or VT_READY_EXIT_UNKNOWN if it cannot check.
 */
int ready_may_start(const char *host, const char *unit, const char *file);

#endif
