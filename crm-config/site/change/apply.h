/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Applies the unit files to the running cluster, and changes nothing else. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_APPLY_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_APPLY_H

#include <stdio.h>

#include "base/command.h"
#include "cluster/pacemaker/forecast.h"

struct config_apply {
	/* The options of vmtwin-config apply. NULL: the default. */
	const char *unit_dir, *site_conf, *corosync_conf, *host_conf;
	const char *const *units; /* ends with NULL; none: all units, and the site */
	bool dry_run, force, live, site_only;
	bool stays_off; /* a VM that is new to the cluster is not started */
	FILE *out;	/* for people: what differs, and what Pacemaker will do */
	FILE *errors;	/* warnings, and the errors to which a failure refers as "above" */

	/* Results, which are also set after a failure. */
	bool changed; /* the cluster's configuration has changed, or may have */
	/* Pacemaker's plan with the change; the caller frees it. NULL on success: no change. */
	struct forecast *plan;
};

/*
 * Merges the units' configuration into the live CIB, after printing the differences and checking
 * that the result is safe. Sets job's results. Returns EX_DONE, also for a dry run or if
 * nothing differs; EX_FAILED if the change is unsafe or fails; or EX_BAD_INPUT if an
 * input cannot be read. fail has the reason.
 */
enum exit_code config_apply(struct config_apply *job, struct vt_fail *fail);

#endif
