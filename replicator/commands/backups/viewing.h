/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A view for a job: where it is made, and with the guest's file systems frozen if need be. */
#ifndef VMTWIN_COMMANDS_BACKUPS_VIEWING_H
#define VMTWIN_COMMANDS_BACKUPS_VIEWING_H

#include "commands/job/job.h"
#include "backup/view/view.h"

/* The host that makes the unit's views now: a secondary that is up to date, or else the primary,
 * unless a resync runs. NULL: none. Pure. */
const char *job_view_host(const struct sv_unit *unit);
/* view_open(), unless some of the VM's data is not in the unit. A freeze needs job_begin(). 0, or
 * negative errno with fail, which does not name the unit. -ENOTSUP: only the freeze has failed. */
int job_open_view(struct job *job, struct view *v, const struct view_wish *wish, bool freeze,
		  struct vt_fail *fail);

#endif
