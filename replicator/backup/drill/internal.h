/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The child of a drill, which does all that may hang. */
#ifndef VMTWIN_BACKUP_DRILL_INTERNAL_H
#define VMTWIN_BACKUP_DRILL_INTERNAL_H

#include "backup/drill/drill.h"
#include "backup/drill/end.h"
#include "backup/drill/place.h"
#include "vm/trial/launch.h"

/* docs/reference/BACKUP-DETAILS.md states these. */
#define DRILL_AGENT_S 600
#define DRILL_NO_AGENT_S 120

/* The VM would not start either: a result. Other codes of a struct vt_fail are none. */
#define DRILL_BROKEN (-ENOEXEC)

/* prepare.c: the copy's definition and its files. 0, or negative errno with fail. */
int drill_prepare(const struct drill *d, struct trial_launch *launch, struct vt_fail *fail);
/* guest.c: starts it and watches it. d is in memory that the parent shares. */
void drill_boot(struct drill *d);

#endif
