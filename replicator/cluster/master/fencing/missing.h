/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the progress of fencing a host that has left. */
#ifndef VMTWIN_CLUSTER_MASTER_MISSING_H
#define VMTWIN_CLUSTER_MASTER_MISSING_H

#include <stdbool.h>
#include <stdint.h>

struct master;
struct vt_kv;
struct vt_node;

/* The fencing of a node, since it left or was last fenced (missing.c). */
struct master_missing {
	uint64_t record;    /* of its last fencing */
	bool begun, failed; /* the state of its fencing */
	bool fenced;
	uint64_t due_ns; /* when fence_vmtwin will confirm it; 0: not known */
};

/* Logs a warning, and adds it to the log of each unit that has `node` as one of its hosts. */
void master_log_to_units(struct master *m, const char *node, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Reads the files of units that are not started, because they may name a node that has no name in
 * corosync.
 */
void master_units_load_unstarted(struct master *m);
/*
 * Updates and logs the fencing progress of absent nodes, after a change of membership or a new
 * snapshot from the watcher.
 */
void master_missing_follow(struct master *m);
/* Records that fencing the absent node of that name has failed, and logs advice once. */
void master_missing_failed(struct master *m, const char *name);
/* Records that fence_vmtwin will wait left_ns longer for the node; 0 means unknown. */
void master_missing_set_wait(struct master *m, const struct vt_node *node, uint64_t left_ns);
/* Adds the status keys that say what this host waits for while the node is absent. */
void master_missing_put(const struct master *m, const struct vt_node *node, struct vt_kv *kv);
/*
 * Initializes reply and fills it with the answer to the request `node`: that node's membership and
 * addresses, and this host's quorum.
 */
void master_node_reply(struct master *m, const struct vt_kv *request, struct vt_kv *reply);

#endif
