/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What Pacemaker would do next, as crm_simulate writes it: the transition's graph (--save-graph)
 * and the report (--output-as=xml). These are a few attributes of a few tags in text that a program
 * wrote, so vmtwind needs no XML library for them. Pure; what is not understood is not there.
 */
#ifndef VMTWIN_CLUSTER_MASTER_NEXT_STEPS_H
#define VMTWIN_CLUSTER_MASTER_NEXT_STEPS_H

#include <stdbool.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define MA_NEXT_ID 128

struct ma_next_fencing {
	char node[VT_HOST_NAME_MAX + 1];
	bool off;	    /* stonith-action; else reboot */
	unsigned delay_s;   /* priority-fencing-delay, if it applies to this side */
	unsigned timeout_s; /* stonith-timeout */
};

/* It would fence the node with this id; 0: any node. */
bool ma_next_fences(const char *graph, uint32_t node, struct ma_next_fencing *out);
/* It would start the unit's VM, on whichever host; id is that resource. */
bool ma_next_starts_vm(const char *graph, const char *unit, char id[MA_NEXT_ID]);
/* A node is joining. Until it is known what runs there, the graph starts nothing. */
bool ma_next_node_joins(const char *report);
/* The resource, or an instance of it, has failed and is not recovered yet. */
bool ma_next_has_failed(const char *report, const char *id);
/* An agent is stopping the resource now. */
bool ma_next_is_stopping(const char *report, const char *id);

#endif
