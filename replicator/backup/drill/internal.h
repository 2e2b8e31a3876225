/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The child process of a drill, which does all the work that may hang. */
#ifndef VMTWIN_BACKUP_DRILL_INTERNAL_H
#define VMTWIN_BACKUP_DRILL_INTERNAL_H

#include "backup/drill/drill.h"
#include "backup/drill/end.h"
#include "backup/drill/place.h"
#include "vm/trial/launch.h"

/*
 * Default time limits of a boot, with and without a channel for a guest agent.
 * docs/reference/BACKUP-DETAILS.md states them.
 */
#define DRILL_AGENT_S 600
#define DRILL_NO_AGENT_S 120

/*
 * The error code for a fault that would also keep the real VM from starting. It counts as a failed
 * drill. With any other code in a struct vt_fail, the drill has no result.
 */
#define DRILL_BROKEN (-ENOEXEC)

/*
 * Builds the definition of the VM's copy in `launch`, and creates its overlays and its copies of
 * NVRAM and TPM (prepare.c). Returns 0, or a negative errno with a message in `fail`.
 */
int drill_prepare(const struct drill *d, struct trial_launch *launch, struct vt_fail *fail);
/*
 * Prepares and starts the guest, watches its boot, and ends it (guest.c). Stores the result or the
 * error in `d`, which is in memory shared with the parent.
 */
void drill_boot(struct drill *d);

#endif
