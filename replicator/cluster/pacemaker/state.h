/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses the cluster's state (`crm_mon --output-as=xml`), as far as it explains why a unit's VM or
 * mirror does not run. Does no I/O.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_STATE_H
#define VMTWIN_CLUSTER_PACEMAKER_STATE_H

#include <libxml/tree.h>
#include <stdbool.h>

#include "base/marks/update.h"

#define PACEMAKER_NAME_MAX 256
#define PACEMAKER_NODES_MAX 16
/* Eight entries for each unit, which has a VM, two mirrors and a ping on each node. */
#define PACEMAKER_RESOURCES_MAX 1024
#define PACEMAKER_FAILURES_MAX PACEMAKER_RESOURCES_MAX
#define PACEMAKER_BANS_MAX PACEMAKER_RESOURCES_MAX
#define PACEMAKER_DEPENDENCIES_MAX PACEMAKER_RESOURCES_MAX

struct pacemaker_node {
	char name[PACEMAKER_NAME_MAX];
	bool online, standby, maintenance, unclean;
	bool pending;	      /* corosync runs there, but Pacemaker has not joined */
	bool standby_on_fail; /* a failed resource has caused its standby, and no person */
};

enum pacemaker_kind { PACEMAKER_OTHER, PACEMAKER_VM, PACEMAKER_MIRROR, PACEMAKER_DEVICE };

/* An instance of a resource. */
struct pacemaker_resource {
	/* clone is the id of the clone that contains it, or "". */
	char id[PACEMAKER_NAME_MAX], clone[PACEMAKER_NAME_MAX];
	char group[PACEMAKER_NAME_MAX]; /* the group that contains it, or "" */
	char node[PACEMAKER_NAME_MAX];	/* where it is active; "": nowhere */
	/* the action in progress: Starting, Stopping, ... */
	char pending[32];
	enum pacemaker_kind kind;
	bool promoted, disabled, managed, blocked, failed;
	bool monitor_ok; /* the last monitor found it running, whatever is listed of earlier */
};

struct pacemaker_failure {
	char rsc[PACEMAKER_NAME_MAX], node[PACEMAKER_NAME_MAX], task[32], reason[512];
	char when[40]; /* in Pacemaker's words */
	bool degraded; /* the resource is still running */
	bool fatal;    /* the failure keeps the resource off all hosts */
	bool forgiven; /* too few failures so far to keep the resource off that host */
};

/* Where a resource must not run. */
struct pacemaker_ban {
	char rsc[PACEMAKER_NAME_MAX], node[PACEMAKER_NAME_MAX], id[PACEMAKER_NAME_MAX];
	bool of_role;	 /* it may run there, but not be promoted */
	bool by_command; /* `pcs resource move` or `ban`: `clear` takes it back */
};

/* A dependency: the resource, group or clone rsc runs only if `needs` does. */
struct pacemaker_dependency {
	char rsc[PACEMAKER_NAME_MAX], needs[PACEMAKER_NAME_MAX];
	bool together; /* on the same host */
};

struct pacemaker_state {
	bool coordinator; /* a DC is elected; otherwise the cluster is still starting */
	/* The DC's name if the nodes run Pacemakers with different feature sets; otherwise "". */
	char leader_of_mixed[PACEMAKER_NAME_MAX];
	bool quorate, fencing, maintenance, stop_all;
	unsigned fence_devices;
	struct vt_update update;
	unsigned nodes, resources, failures, bans,
	    dependencies; /* what is beyond the limits is left out */
	struct pacemaker_node node[PACEMAKER_NODES_MAX];
	struct pacemaker_resource resource[PACEMAKER_RESOURCES_MAX];
	struct pacemaker_failure
	    failure[PACEMAKER_FAILURES_MAX]; /* the latest last, as Pacemaker lists them */
	struct pacemaker_ban ban[PACEMAKER_BANS_MAX];
	struct pacemaker_dependency dependency[PACEMAKER_DEPENDENCIES_MAX];
};

/*
 * Parses crm_mon's XML into v, which is large and belongs on the heap. Returns 0, or -EBADMSG if
 * the text is not such output, or reports that the cluster cannot be queried.
 */
int pacemaker_parse(struct pacemaker_state *v, const char *xml);
/*
 * Resets v, and fills in only the resources from the <resources> child of status. If status is
 * NULL, v stays empty.
 */
void pacemaker_read_resources(struct pacemaker_state *v, const xmlNode *status);
/*
 * Adds to v the dependencies from the mandatory constraints of a CIB, given as XML text. Those
 * within groups are in v already.
 */
void pacemaker_parse_dependencies(struct pacemaker_state *v, const char *cib);
/*
 * Sets the standby flag of v's pending nodes from the attributes in a CIB, given as XML text.
 * crm_mon shows every pending node as in standby, so pacemaker_parse() ignores that flag for them.
 */
void pacemaker_parse_standby(struct pacemaker_state *v, const char *cib);
/* Returns the node of that name in v, or NULL if the cluster has none. */
const struct pacemaker_node *pacemaker_node(const struct pacemaker_state *v, const char *name);

#endif
