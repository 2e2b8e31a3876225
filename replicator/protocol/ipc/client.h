/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The client of the master's control socket, used by the agents and by the vmtwin command.
 *
 * A request has the key cmd, and the key unit if it concerns one. A reply has rc (0 or a negative
 * errno) and, if rc is not 0, a message in text. The commands, their further keys and results:
 *
 *   start    unit, rsc (the resource's name, for scores), timeout_ms
 *            -> worker runs, store checked, mount there (read-only), instance WAIT or SECOND
 *   stop     unit, timeout_ms        -> demoted if need be, left the pair, unmounted, worker gone
 *   promote  unit, timeout_ms        -> mount read-write; -EAGAIN: evidence lacking, may come;
 *                                       -EPERM: data must not be used here (text says why)
 *   demote   unit, timeout_ms        -> mount read-only
 *   fail-held unit                   -> held writes answered with EIO, none held until promoted
 *                                       again
 *   monitor  unit                    -> role=stopped|secondary|primary, failed=0|1, reason
 *   status   [unit]                  -> per unit N (from 0): unitN.name, unitN.state, ... see
 *                                       docs/internals/CONTROL.md
 *   fence    node, action (off, reboot), id (a number, not 0, the same for as long as the caller
 *            asks)
 *            -> at once; to be asked again within 2 s, until state is not "waiting":
 *               state=waiting  text (what for), left_ms (at least so long yet, if nothing breaks)
 *               state=done     the node has surely ended its VMs (and, in an order, itself); text
 *               state=refused  this request is never fulfilled; text says why and what to do
 *            A request that is not repeated for 5 s is forgotten. An order that was already sent to
 *            a member is not withdrawn.
 *   fence-status node   -> state=on (a member), off (surely ended), unknown; text
 *   fence-ready         -> rc 0: fence_vmtwin can work here; else text says why not.
 *                          nodes="NAME NAME", self, need_ms (silence that success takes at least)
 * A request for a unit that is not started answers rc -ENOENT (monitor: rc 0, role=stopped).
 */
#ifndef VMTWIN_PROTOCOL_IPC_CLIENT_H
#define VMTWIN_PROTOCOL_IPC_CLIENT_H

#include "base/data/kv.h"
#include "base/log.h"

/*
 * Sends `request` to this host's vmtwind and waits at most timeout_ms (1..600000) for the reply.
 * Returns 0 if `reply` was filled; the caller must still check its key rc. Otherwise returns a
 * negative errno with a message in `fail`: -ECONNREFUSED if vmtwind does not run, -ETIMEDOUT if it
 * does not answer, -EACCES if the caller is not root, or another code.
 */
int vt_ctl_call(const struct vt_kv *request, struct vt_kv *reply, int timeout_ms,
		struct vt_fail *fail);

#endif
