/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker says of the cluster (`crm_mon --output-as=xml`), as far as it tells why a unit's
 * VM or mirror does not run. Pure. */
#ifndef VMTWIN_CTL_PACEMAKER_H
#define VMTWIN_CTL_PACEMAKER_H

#include <stdbool.h>

#define PM_NAME_MAX 256
#define PM_NODES_MAX 16
#define PM_RESOURCES_MAX 512
#define PM_FAILURES_MAX 128
#define PM_BANS_MAX 128
#define PM_TIES_MAX 512

struct pm_node {
	char name[PM_NAME_MAX];
	bool online, standby, maintenance, unclean;
};

enum pm_kind { PM_OTHER, PM_VM, PM_MIRROR, PM_DEVICE };

/* An instance of a resource. */
struct pm_resource {
	char id[PM_NAME_MAX], clone[PM_NAME_MAX]; /* clone: that it lies in, "": none */
	char group[PM_NAME_MAX];		  /* the same */
	char node[PM_NAME_MAX];			  /* where it is active; "": nowhere */
	/* what is being done with it: Starting, Stopping, ... */
	char pending[32];
	enum pm_kind kind;
	bool promoted, disabled, managed, blocked, failed;
	bool well; /* the last monitor found it running, whatever is listed of earlier */
};

struct pm_failure {
	char rsc[PM_NAME_MAX], node[PM_NAME_MAX], task[32], reason[512];
	bool degraded; /* it runs all the same */
	bool forgiven; /* too few yet to keep it off that host */
};

/* Where a resource must not run. */
struct pm_ban {
	char rsc[PM_NAME_MAX], node[PM_NAME_MAX], id[PM_NAME_MAX];
	bool of_role;	 /* it may run there, but not be promoted */
	bool by_command; /* `pcs resource move` or `ban`: `clear` takes it back */
};

/* A resource, group or clone runs only if another one does. */
struct pm_tie {
	char rsc[PM_NAME_MAX], needs[PM_NAME_MAX];
	bool together; /* on the same host */
};

struct pm_view {
	bool coordinator; /* else the cluster is still coming up */
	bool quorate, fencing, maintenance, stop_all;
	unsigned fence_devices;
	unsigned nodes, resources, failures, bans, ties; /* what is beyond the limits is left out */
	struct pm_node node[PM_NODES_MAX];
	struct pm_resource resource[PM_RESOURCES_MAX];
	struct pm_failure failure[PM_FAILURES_MAX]; /* the latest last, as Pacemaker lists them */
	struct pm_ban ban[PM_BANS_MAX];
	struct pm_tie tie[PM_TIES_MAX];
};

/* 0; -EBADMSG: that is no such answer, or one that says that the cluster can't be asked. Large: v
 * belongs on the heap. */
int pm_parse(struct pm_view *v, const char *xml);
/* The same of `crm_simulate --simulate`: the resources as they would be afterwards. */
int pm_parse_forecast(struct pm_view *v, const char *xml);
/* Adds the ties of a CIB's mandatory constraints. Those of groups are there already. */
void pm_parse_ties(struct pm_view *v, const char *cib);

#endif
