/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Puts into force what the unit files say, and nothing else. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_APPLY_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_APPLY_H

#include <stdio.h>

#include "crm-config/site/change/exit.h"
#include "cluster/pacemaker/forecast.h"

struct cf_apply {
	/* The options of vmtwin-config apply. NULL: the default. */
	const char *unit_dir, *site_conf, *corosync_conf, *host_conf;
	const char *const *units; /* ends with NULL; none: all units, and the site */
	bool dry_run, force, live, site_only;
	bool stays_off; /* a VM that is new to the cluster is not started */
	FILE *out;	/* for people: what differs, and what Pacemaker will do */
	FILE *errors;	/* warnings, and the errors to which a failure refers as "above" */

	/* Results, also after a failure. */
	bool changed; /* the cluster's configuration is, or may be, another one now */
	struct forecast
	    *plan; /* with the change, to be freed; NULL after success: nothing differs */
};

enum cf_exit cf_apply(struct cf_apply *job, struct vt_fail *fail);

#endif
