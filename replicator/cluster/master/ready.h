/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Readiness (base/report/ready.h) in the master: it runs the judge, vmtwin-ready, keeps its
 * verdicts, shows them in status, passes them to the other host, and logs their changes. The
 * seconds that a guest has left in a stop go the same way.
 */
#ifndef VMTWIN_CLUSTER_MASTER_READY_H
#define VMTWIN_CLUSTER_MASTER_READY_H

#include "cluster/master/master.h"

/* Sets up m->readiness, and starts the timer that keeps the judge running while units need it. */
void ma_ready_start(struct ma_master *m);
/* Kills the judge, if it runs. */
void ma_ready_stop(struct ma_master *m);
/* Handles the exit of a child. Returns true if pid was the judge; its verdicts are discarded. */
bool ma_ready_child_ended(struct ma_master *m, pid_t pid);
/* Checks whether the unit's state has changed, and asks for a new verdict if it is a green one. */
void ma_ready_refresh(struct ma_unit *unit);
/* Asks both hosts to check their readiness now (docs/internals/CONTROL.md, status with fresh). */
void ma_ready_ask(struct ma_unit *unit);
/* Returns true if the unit's mirror is green, but this host is not known to be ready for the VM. */
bool ma_ready_lacks(const struct ma_unit *unit);
/* Adds the status keys about the unit's readiness and its VM to kv. */
void ma_ready_put(const struct ma_unit *unit, struct vt_kv *kv);

#endif
