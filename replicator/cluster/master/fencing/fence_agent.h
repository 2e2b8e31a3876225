/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Answers fence_vmtwin. fence_words.c puts the verdicts into words. */
#ifndef VMTWIN_CLUSTER_MASTER_FENCE_AGENT_H
#define VMTWIN_CLUSTER_MASTER_FENCE_AGENT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "protocol/core/verdict.h"
#include "protocol/system/cpg.h"

struct group_msg;
struct master;
struct vt_kv;

/* What is known of a node. Times are CLOCK_BOOTTIME, and 0 if the event has not happened. */
struct master_seen {
	struct core_seen s;
	uint64_t doomed_ns;    /* when it was ordered to end itself, by whomever */
	enum core_order order; /* the state of this host's order to it */
	uint64_t order_ns, order_id;
	uint64_t ended_ns; /* when it left after obeying the order */
	struct core_reported_lease lease;
};

/* A fencing request from fence_vmtwin. */
struct master_fence_request {
	uint64_t id;
	uint64_t begun_ns, asked_ns;
	bool away; /* the node was not a member when the request began */
	bool logged;
};

/* A summary of the leases of all units that are configured here. */
struct master_leases {
	unsigned units;
	uint32_t longest_ms;
	bool known;	     /* the lease of every unit is known */
	bool allow_unfenced; /* every unit allows it */
	char problem[600];   /* why a lease is not known */
};

/* Records which nodes have no vmtwind. Called once the group and quorum are known. */
void master_fencing_ready(struct master *m);
/* Records the current quorum and membership for the verdicts of fence_vmtwin. */
void master_fencing_quorum(struct master *m);
/* Records that the vmtwind of a node has joined or left. m->group must be updated already. */
void master_fencing_group(struct master *m, uint32_t node, enum vt_cpg_change how);
/* Records a node's answer (GROUP_ENDING) to this host's order to end itself. */
void master_fencing_ending(struct master *m, uint32_t node, const struct group_msg *msg);
/*
 * Returns the summary of all units' leases, which m owns. The unit files are read again every few
 * seconds, as long as proofs of quorum arrive.
 */
const struct master_leases *master_leases(struct master *m);
/* Records for the verdicts of fence_vmtwin that this host had quorum at sent_ns. */
void master_fencing_proof(struct master *m, uint64_t sent_ns);
/* Records the lease that a node has announced with its proof of quorum. */
void master_fencing_lease(struct master *m, uint32_t node, uint32_t lease_ms);
/*
 * Answers a request of fence_vmtwin (ipc/client.h) in reply, and returns true. Returns false, with
 * reply untouched, if cmd is no such request.
 */
bool master_fencing_request(struct master *m, const char *cmd, const struct vt_kv *request,
			    struct vt_kv *reply);

/* Writes the verdict v about fencing the node to out, as a message for people. */
void master_fence_describe_verdict(const struct master *m, const char *node,
				   const struct core_fence_facts *f,
				   const struct core_fence_verdict *v, char *out, size_t cap);

#endif
