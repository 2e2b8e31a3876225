/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names of the discarded branches of a fork, which are kept beside the unit's store. */
#ifndef VMTWIN_VM_UNIT_BRANCH_H
#define VMTWIN_VM_UNIT_BRANCH_H

#include <stdbool.h>

#define BRANCH_DELETING ".deleting" /* ends the name of a branch whose deletion has begun */

/* Returns true if `name`, beside the store, is a branch of it and not another unit's store. */
bool unit_is_kept_branch(const char *store, const char *unit_dir, const char *name);

#endif
