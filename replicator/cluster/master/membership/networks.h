/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Monitors a host's redundant networks: corosync's rings to the other hosts, and the cards in its
 * bonds and bridges. The helper of nodes_helper.c samples them, and writes its findings to a file.
 * vmtwind shows and logs them, and informs each worker which rings its data link must avoid.
 */
#ifndef VMTWIN_CLUSTER_MASTER_NETWORKS_H
#define VMTWIN_CLUSTER_MASTER_NETWORKS_H

#include <qb/qbloop.h>
#include <stdbool.h>

struct master;
struct vt_kv;
struct vt_nodes;

struct master_networks {
	bool known;
	char faults[400]; /* as they were known last; "": there were none */
	qb_loop_timer_handle timer;
};

/* The helper's file has the key "network" with the faults in words, which is "" if there are none
 * and absent while no other host is reached, and "avoid.NODEID" with a bit for each faulty ring. */
#define MASTER_NETWORKS_FILE "network", ".faults"

/*
 * Samples the rings and cards if a sample is due, and updates the file. Runs in the helper
 * (networks_sample.c).
 */
void master_networks_sample(const struct vt_nodes *nodes);

/* Starts vmtwind's timer that reads the file every second and passes changes on (networks.c). */
void master_networks_start(struct master *m);
/* Adds the key "network" (docs/internals/CONTROL.md) to kv, if the networks' state is known. */
void master_networks_put(const struct master *m, struct vt_kv *kv);

#endif
