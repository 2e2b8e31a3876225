/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connection to corosync: the group of the masters, quorum, and the proofs that renew leases.
 */
#ifndef VMTWIN_CLUSTER_MASTER_CLUSTER_H
#define VMTWIN_CLUSTER_MASTER_CLUSTER_H

#include <stdbool.h>
#include <stdint.h>

struct group_msg;
struct master;

/* Starts the nodes helper, and tries to connect to corosync every second until it succeeds. */
void master_cluster_start(struct master *m);
/* Makes a scheduled attempt to connect to corosync now, without waiting for its timer. */
void master_cluster_try(struct master *m);
/*
 * Handles the loss of corosync: logs why, reports the loss of quorum to the workers, and makes
 * vmtwind exit with code 1, to be restarted.
 */
void master_cluster_lost(struct master *m, const char *why);
/* Closes the connections to corosync, and clears quorum, membership and unsent messages. */
void master_cluster_close(struct master *m);
/* Processes pending quorum events. Returns false if corosync is gone or the master is exiting. */
bool master_refresh_quorum(struct master *m);
/*
 * Multicasts a message that must not arrive late: at once or not at all. Returns true if it was
 * sent, false if CPG cannot take it now.
 */
bool master_group_send_now(struct master *m, const struct group_msg *msg);
/*
 * Multicasts msg to the masters, now or as soon as CPG takes it. It is dropped if this master is
 * not in the group. If the queue is full, the master exits.
 */
void master_group_send(struct master *m, const struct group_msg *msg);
/* Returns true if the node with this id is in corosync's current membership. */
bool master_is_member(const struct master *m, uint32_t node);

#endif
