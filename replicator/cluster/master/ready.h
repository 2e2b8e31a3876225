/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Readiness (base/report/ready.h) in the master: it runs the judge, vmtwin-ready, keeps its
 * verdicts, shows them in status, passes them to the other host, and logs their changes. The
 * seconds that a guest has left in a stop go the same way.
 */
#ifndef VMTWIN_CLUSTER_MASTER_READY_H
#define VMTWIN_CLUSTER_MASTER_READY_H

#include "cluster/master/master.h"

void ma_ready_start(struct ma_master *m);
void ma_ready_stop(struct ma_master *m);
/* False: that was not the judge. */
bool ma_ready_child_ended(struct ma_master *m, pid_t pid);
/* The unit's state may have changed. */
void ma_ready_look(struct ma_unit *unit);
/* Both hosts are to judge now (docs/internals/CONTROL.md, status with fresh). */
void ma_ready_ask(struct ma_unit *unit);
/* The mirror is well, and that is not enough for green. */
bool ma_ready_lacks(const struct ma_unit *unit);
/* Adds the unit's keys of a status. */
void ma_ready_put(const struct ma_unit *unit, struct vt_kv *kv);

#endif
