/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes a unit out of the cluster. Its VM is shut down, and its data stays where it is. */
#ifndef VMTWIN_CRM_CONFIG_SITE_CHANGE_REMOVE_H
#define VMTWIN_CRM_CONFIG_SITE_CHANGE_REMOVE_H

#include <stdio.h>

#include "base/command.h"
#include "base/log.h"
#include "cluster/pacemaker/state.h"

struct config_remove {
	const char *unit;
	bool dry_run;
	FILE *out, *errors; /* as in apply.h */

	/* Results. */
	bool changed; /* also after a failure: something was stopped or deleted, or may have been */
	bool drbd;    /* the unit's storage */
	char last[PACEMAKER_NAME_MAX];	  /* the host with the good copy; "": it is not known */
	char foreign[PACEMAKER_NAME_MAX]; /* see config_foreign_reference(); "": there is none */
};

/*
 * Stops the unit's VM and mirror, deletes their resources from the live CIB, and sets job's
 * results. A dry run only prints the difference. Returns EX_DONE; EX_FAILED if the
 * unit cannot be stopped or removed; or EX_BAD_INPUT if the CIB is unreadable or lacks the unit.
 * fail has the reason.
 */
enum exit_code config_remove(struct config_remove *job, struct vt_fail *fail);

#endif
