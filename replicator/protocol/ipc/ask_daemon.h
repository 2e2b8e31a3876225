/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sends a request about one unit to this host's vmtwind, and evaluates the reply. */
#ifndef VMTWIN_PROTOCOL_IPC_ASK_DAEMON_H
#define VMTWIN_PROTOCOL_IPC_ASK_DAEMON_H

#include "base/data/kv.h"
#include "base/log.h"

#define DAEMON_NO_REASON "vmtwind refused this and gave no reason; its log: `journalctl -u vmtwind`"

/*
 * Sends the command `verb` for the unit to vmtwind, and waits at most timeout_ms for the reply. If
 * `key` is not NULL, the request also contains key=value. Returns 0 if vmtwind reports success.
 * Otherwise returns the error of vt_ctl_call() or the reply's rc (a negative errno), with a message
 * in `fail`.
 */
int daemon_ask(const char *verb, const char *unit, const char *key, long value, int timeout_ms,
	       struct vt_kv *reply, struct vt_fail *fail);
/* Returns the value of `key`, which points into `reply`, or "" if the reply has no such key. */
const char *daemon_word(const struct vt_kv *reply, const char *key);

#endif
