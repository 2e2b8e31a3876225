/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asking vmtwind for one thing of one unit. */
#ifndef VMTWIN_PROTOCOL_IPC_ASK_DAEMON_H
#define VMTWIN_PROTOCOL_IPC_ASK_DAEMON_H

#include "base/data/kv.h"
#include "base/log.h"

#define DAEMON_NO_REASON "vmtwind refused this and gave no reason; its log: `journalctl -u vmtwind`"

/*
 * Sends `verb` for the unit, with one more key if `key` is not NULL, and waits for timeout_ms at
 * the most. 0, or the transport's error or the reply's rc (negative errno) with its text in fail.
 */
int daemon_ask(const char *verb, const char *unit, const char *key, long value, int timeout_ms,
	       struct vt_kv *reply, struct vt_fail *fail);
/* The value of key, "" if the reply has none. */
const char *daemon_word(const struct vt_kv *reply, const char *key);

#endif
