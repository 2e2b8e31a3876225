/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes Pacemaker run its scheduler again if it leaves this host pending. */
#ifndef VMTWIN_CLUSTER_MASTER_PENDING_H
#define VMTWIN_CLUSTER_MASTER_PENDING_H

struct master;

/* The next step for the attribute that makes Pacemaker run its scheduler again (pending.c). */
enum master_touch { MASTER_TOUCH_NONE, MASTER_TOUCH_MAKE, MASTER_TOUCH_DELETE };

/* Starts the periodic check that repairs this host's CIB record if it is stuck in "pending". */
void master_pending_start(struct master *m);

#endif
