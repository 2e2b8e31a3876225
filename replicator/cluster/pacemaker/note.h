/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Notes that a host leaves for the other one, as private attributes of its node. They do not enter
 * the CIB, so the scheduler does not run for them, and they end when the host leaves the cluster.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_NOTE_H
#define VMTWIN_CLUSTER_PACEMAKER_NOTE_H

#include <stdbool.h>

/* Of this host. Fails as tools.h says. */
int pacemaker_note(const char *name, bool holds, int limit_ms);
/* 1 or 0, also if that host has never left it. Else it fails as tools.h says. */
int pacemaker_has_note(const char *host, const char *name, int limit_ms);

#endif
