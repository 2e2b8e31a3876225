/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds and kills a unit's worker process without vmtwind's help.
 *
 * The worker is found among all processes by its name and its last argument, which is the unit's
 * name. That works even if the pid file or the unit's file is gone. A worker also holds an
 * exclusive lock on VT_RUN_DIR/UNIT.pid for its whole life, so no search is needed to see that it
 * lives while that lock is held. The pid in the file is never trusted.
 */
#ifndef VMTWIN_RA_OCF_WORKER_H
#define VMTWIN_RA_OCF_WORKER_H

#include "base/log.h"
#include "protocol/ipc/ask_worker.h"

/* Returns 1 if the unit's worker is alive, 0 if not, or a negative errno if that is unknown. */
int worker_alive(const char *unit);
/*
 * Kills the unit's worker and waits at most limit_ms for it to exit. Returns 0 if it is gone or
 * never existed, -ETIMEDOUT if it does not die (it is stuck in the kernel), or another negative
 * errno if it was not killed or its state is unknown. An error fills fail.
 */
int worker_kill(const char *unit, int limit_ms, struct vt_fail *fail);
/*
 * Waits at most limit_ms for the unit's worker to exit. Returns 0 if it is gone, -ETIMEDOUT if it
 * still lives, or another negative errno if that is unknown.
 */
int worker_wait_gone(const char *unit, int limit_ms);

#endif
