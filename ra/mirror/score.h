/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Promotion scores and the unit's node attribute while vmtwind, whose task they are, is away. */
#ifndef VMTWIN_RA_MIRROR_SCORE_H
#define VMTWIN_RA_MIRROR_SCORE_H

#include <stdbool.h>

#include "ra/ocf/ocf.h"

/* This host is not to be promoted until vmtwind is back, which publishes its score anew. False:
 * Pacemaker does not take it. */
bool score_withdraw(const struct ocf_run *run);
/* Does the node want to be promoted, as far as Pacemaker knows? */
bool score_there(const struct ocf_run *run, const char *node);
/* The unit does not run here any more: its score goes, and crm_mon -A shows it as stopped. */
void score_stopped(const struct ocf_run *run, const char *unit);
/* The clone has clone-min, as vmtwin-config sets it for such a VM. A demotion that Pacemaker plans
 * then does not imply that it stops the VM. */
bool score_vm_may_migrate(const struct ocf_run *run);

#endif
