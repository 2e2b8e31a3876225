/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Removes finished migrations from Pacemaker's history. The source's migrate_to stays there for
 * ever, and Pacemaker takes it for finished only as long as the destination's history shows that.
 * A cleanup erases the history of a host that has a failure. Pacemaker then takes the old migration
 * for an interrupted one, and restarts the VM.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_HISTORY_H
#define VMTWIN_CLUSTER_PACEMAKER_HISTORY_H

#include <stdbool.h>

/*
 * Removes each successful migrate_to of the resource that a stop or a start has followed on the
 * same host. The counts of failures stay. Call it only while Pacemaker knows where the resource
 * runs. Returns true if the history had no successful migrate_to, so that no further call is
 * needed.
 */
bool pacemaker_forget_migrations(const char *rsc, int limit_ms);

#endif
