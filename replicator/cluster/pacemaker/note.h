/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Notes that a host leaves for the other one, as private attributes of its node. They do not enter
 * the CIB, so the scheduler does not run for them, and they end when the host leaves the cluster.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_NOTE_H
#define VMTWIN_CLUSTER_PACEMAKER_NOTE_H

#include <stdbool.h>

/* Sets this host's note `name` to yes or no. Returns 0, or an error of tools.h. */
int pacemaker_set_note(const char *name, bool holds, int limit_ms);
/*
 * Returns 1 if that host's note `name` is yes, 0 if it is no or was never set, or a negative error
 * of tools.h.
 */
int pacemaker_has_note(const char *host, const char *name, int limit_ms);

#endif
