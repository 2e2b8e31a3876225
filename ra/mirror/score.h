/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Maintains promotion scores and the unit's node attribute while vmtwind, which normally does that,
 * is not running.
 */
#ifndef VMTWIN_RA_MIRROR_SCORE_H
#define VMTWIN_RA_MIRROR_SCORE_H

#include <stdbool.h>

#include "ra/ocf/ocf.h"

/*
 * Deletes this host's promotion score, so that it is not promoted until vmtwind publishes a new
 * one. Returns false if Pacemaker did not accept that in time.
 */
bool score_withdraw(const struct ocf_run *run);
/*
 * Returns true if Pacemaker has a promotion score of 0 or more for the node. Returns false also if
 * it does not answer.
 */
bool score_allows_promotion(const struct ocf_run *run, const char *node);
/*
 * Reports to Pacemaker that the unit no longer runs here: deletes its score, and sets its node
 * attribute so that crm_mon -A shows it as stopped.
 */
void score_report_stopped(const struct ocf_run *run, const char *unit);
/*
 * Returns true if the clone has clone-min, which vmtwin-config sets for a VM that may migrate.
 * Pacemaker then does not necessarily stop the VM when it plans a demotion. Returns false also if
 * Pacemaker does not answer.
 */
bool score_vm_may_migrate(const struct ocf_run *run);

#endif
