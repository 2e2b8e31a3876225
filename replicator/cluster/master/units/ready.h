/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Readiness (base/ready/ready.h) in the master: it runs the judge, vmtwin-ready, keeps its
 * verdicts, shows them in status, passes them to the other host, and logs their changes. The
 * seconds that a guest has left in a stop go the same way.
 */
#ifndef VMTWIN_CLUSTER_MASTER_UNITS_READY_H
#define VMTWIN_CLUSTER_MASTER_UNITS_READY_H

#include "cluster/master/master.h"

/* Sets up m->readiness, and starts the timer that keeps the judge running while units need it. */
void master_ready_start(struct master *m);
/* Kills the judge, if it runs. */
void master_ready_stop(struct master *m);
/* Handles the exit of a child. Returns true if pid was the judge; its verdicts are discarded. */
bool master_ready_child_ended(struct master *m, pid_t pid);
/* Checks whether the unit's state has changed, and asks for a new verdict if it is a green one. */
void master_ready_refresh(struct master_unit *unit);
/* Asks both hosts to check their readiness now (docs/internals/CONTROL.md, status with fresh). */
void master_ready_ask(struct master_unit *unit);
/* Begins that check on this host if the other host's status has a new request. */
void master_ready_answer_peer(struct master_unit *unit);
/* Returns true if the unit's mirror is green, but this host is not known to be ready for the VM. */
bool master_ready_lacks(const struct master_unit *unit);
/* Adds the status keys about the unit's readiness and its VM to kv. */
void master_ready_put(const struct master_unit *unit, struct vt_kv *kv);
/* Adds each of the VM's snapshots, as far as kv then has at most `limit` bytes. */
void master_ready_put_snapshots(const struct master_unit *unit, struct vt_kv *kv, size_t limit);
/* Adds the VM's hardware to kv, in any colour, as far as kv stays within max_bytes. */
void master_ready_put_hardware(const struct master_unit *unit, size_t max_bytes, struct vt_kv *kv);

#endif
