/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Opens views for jobs: chooses the host, and freezes the guest's file systems on request. */
#ifndef VMTWIN_COMMANDS_BACKUPS_VIEW_VIEWING_H
#define VMTWIN_COMMANDS_BACKUPS_VIEW_VIEWING_H

#include "commands/job/job.h"
#include "backup/view/view.h"

/*
 * Returns the name of the host that makes the unit's views now: a secondary that is up to date, or
 * else the primary. Returns NULL if there is neither, or a resync runs. It does no input or output.
 */
const char *viewing_host(const struct status_unit *unit);
/*
 * Opens a view with view_open(), unless some of the VM's data is not in the unit. With `freeze`,
 * which needs job_begin(), a running guest's file systems are frozen meanwhile. Returns 0, or a
 * negative errno with `fail` set to a text that does not name the unit. -ENOTSUP means that only
 * the freeze has failed.
 */
int viewing_open(struct job *job, struct view *v, const struct view_options *options, bool freeze,
		 struct vt_fail *fail);

#endif
