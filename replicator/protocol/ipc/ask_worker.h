/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asking a unit's worker itself, for when vmtwind is away or hangs. */
#ifndef VMTWIN_PROTOCOL_IPC_ASK_WORKER_H
#define VMTWIN_PROTOCOL_IPC_ASK_WORKER_H

#include "base/data/kv.h"
#include "base/log.h"

/*
 * cmd is monitor, explain, figures, demote, stop, fail-held, mode (its unit's file says another
 * one), or one of a live move. The reply's rc, with the text in fail.
 * -ECONNREFUSED: there is no worker, or it is of a release that can't be asked. -ETIMEDOUT: it does
 * not answer within limit_ms.
 */
int worker_ask(const char *unit, const char *cmd, int limit_ms, struct vt_kv *reply,
	       struct vt_fail *fail);
/* One of its sockets, which does not block; or negative errno: -ECONNREFUSED if nobody listens,
 * -EAGAIN if it may come later. */
int worker_connect(const char *run_dir, const char *unit, const char *suffix);

#endif
