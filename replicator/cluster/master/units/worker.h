/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The socket to one worker: connecting, sending and receiving. */
#ifndef VMTWIN_CLUSTER_MASTER_WORKER_H
#define VMTWIN_CLUSTER_MASTER_WORKER_H

struct master_unit;
struct wmsg_msg;

/* Starts trying to connect to the worker's socket, for the first time after first_ms. */
void master_worker_seek(struct master_unit *unit, unsigned first_ms);
/*
 * Sends or queues a message for the worker, without blocking. It is dropped if no worker is
 * connected. If it cannot be queued, the worker is detached.
 */
void master_worker_send(struct master_unit *unit, const struct wmsg_msg *msg);
/* Closes the worker's socket, stops the unit's timer, and drops the queued messages. */
void master_worker_close(struct master_unit *unit);

#endif
