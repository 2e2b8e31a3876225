/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends requests directly to a unit's worker, for when vmtwind is not running or hangs. */
#ifndef VMTWIN_PROTOCOL_IPC_ASK_WORKER_H
#define VMTWIN_PROTOCOL_IPC_ASK_WORKER_H

#include "base/data/kv.h"
#include "base/log.h"

/*
 * Sends `cmd` to the unit's worker and stores its answer in `reply`. cmd is monitor, explain,
 * figures, demote, stop, fail-held, mode (the mode in the unit file has changed), or a command of a
 * live move. Not thread-safe.
 *
 * Returns the reply's rc, which is 0 on success, or a negative errno if there is no reply:
 * -ECONNREFUSED if no worker runs, and -ETIMEDOUT if it does not answer within limit_ms. Every
 * error comes with a message in `fail`.
 */
int worker_ask(const char *unit, const char *cmd, int limit_ms, struct vt_kv *reply,
	       struct vt_fail *fail);
/*
 * Connects to the worker's socket RUN_DIR/UNIT.SUFFIX. Returns a non-blocking descriptor, which the
 * caller closes, or a negative errno: -ECONNREFUSED if nobody listens, and -EAGAIN if a later
 * attempt may succeed.
 */
int worker_connect(const char *run_dir, const char *unit, const char *suffix);

#endif
