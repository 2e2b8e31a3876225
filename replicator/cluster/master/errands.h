/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Supervises vmtwin-errands, the helper that runs errands (commands/errands/) on this host for
 * commands on either host. It exits with the master.
 */
#ifndef VMTWIN_CLUSTER_MASTER_ERRANDS_H
#define VMTWIN_CLUSTER_MASTER_ERRANDS_H

#include "cluster/master/master.h"

/* Starts the timer that starts and restarts the helper while this host is in the cluster. */
void master_errands_start(struct master *m);
/* Handles the exit of a child. Returns true if pid was the helper, which is restarted later. */
bool master_errands_child_ended(struct master *m, pid_t pid);

#endif
