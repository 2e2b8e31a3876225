/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The reply to the request `status`. */
#ifndef VMTWIN_CLUSTER_MASTER_STATUS_H
#define VMTWIN_CLUSTER_MASTER_STATUS_H

struct master;
struct vt_kv;

/*
 * Initializes reply and fills it with the answer to the request `status`: the master's state, then
 * as many units as fit.
 */
void master_status_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply);

#endif
