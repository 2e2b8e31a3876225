/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The helper that does what commands on either host ask of this one (commands/errands/). It ends
 * with the master. */
#ifndef VMTWIN_CLUSTER_MASTER_ERRANDS_H
#define VMTWIN_CLUSTER_MASTER_ERRANDS_H

#include "cluster/master/master.h"

void ma_errands_start(struct ma_master *m);
/* False: that was not the helper. */
bool ma_errands_child_ended(struct ma_master *m, pid_t pid);

#endif
