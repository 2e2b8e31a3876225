/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a worker is sent when it is attached, and the facts of the cluster that are passed on to it
 * later.
 */
#ifndef VMTWIN_CLUSTER_MASTER_ATTACH_H
#define VMTWIN_CLUSTER_MASTER_ATTACH_H

#include <stdint.h>

#include "protocol/wire/wmsg.h"

struct master;
struct master_unit;

/*
 * Checks that the unit file's hosts are this host and another node of the cluster. Returns 0, also
 * if the cluster is not joined yet, or -EINVAL with the reason in unit->problem.
 */
int master_check_hosts(struct master_unit *unit);
/*
 * Attaches a worker that has greeted: sends it the hosts, quorum, group and fencing state, and then
 * the waiting requests. Does nothing in other states or before the cluster is joined. If the unit
 * file does not fit the cluster, the waiting requests are refused.
 */
void master_attach(struct master_unit *unit);
/* Calls master_attach() for every unit. */
void master_attach_all(struct master *m);
/* Sends the hosts' addresses to each attached worker for which they have changed. */
void master_notify_addresses(struct master *m);
/* Sends each attached worker whether this host has quorum, and whether its peer is a member. */
void master_notify_quorum(struct master *m);
/*
 * Reports that a master has joined or left the group, to the attached workers whose peer is on its
 * node.
 */
void master_notify_group(struct master *m, uint64_t member, enum wmsg_left how);
/* Sends the current fencing state to each attached worker. */
void master_notify_fence(struct master *m);
/*
 * Maps the shared memory in which master_notify_proof() stores each proof for the guards of the
 * VMs. A failure is only logged.
 */
void master_share_proofs(struct master *m);
/*
 * Passes a proof of quorum that was sent at sent_ns to the attached workers and the guards of the
 * VMs, as far as the witnesses allow.
 */
void master_notify_proof(struct master *m, uint64_t sent_ns);
/* Multicasts this host's status of the unit, for display on the other host. */
void master_send_status(struct master_unit *unit);

#endif
