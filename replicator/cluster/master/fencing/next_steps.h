/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads what Pacemaker would do next from crm_simulate's output: the transition graph
 * (--save-graph) and the report (--output-as=xml). The text may be cut off. Does no I/O; text that
 * is not understood counts as absent.
 */
#ifndef VMTWIN_CLUSTER_MASTER_FENCING_NEXT_STEPS_H
#define VMTWIN_CLUSTER_MASTER_FENCING_NEXT_STEPS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define MASTER_NEXT_ID 128

struct master_next_fencing {
	char node[VT_HOST_NAME_MAX + 1];
	bool off;	    /* stonith-action; else reboot */
	unsigned delay_s;   /* priority-fencing-delay, if it applies to this side */
	unsigned timeout_s; /* stonith-timeout */
};

/*
 * Returns true, with the details in out, if the graph fences the node with this id, or any node if
 * the id is 0.
 */
bool master_next_fences(const char *graph, uint32_t node, struct master_next_fencing *out);
/* Returns true if the graph starts the unit's VM on any host, and copies its resource id to id. */
bool master_next_starts_vm(const char *graph, const char *unit, char id[MASTER_NEXT_ID]);
/*
 * Returns true if the report shows a node that is joining. Until it is known what runs there, the
 * graph starts nothing.
 */
bool master_next_node_joins(const char *report);
/* Returns true if the resource, or an instance of it, has failed and is not recovered yet. */
bool master_next_has_failed(const char *report, const char *id);
/* Returns true if the report shows that an agent is stopping the resource now. */
bool master_next_is_stopping(const char *report, const char *id);

#endif
