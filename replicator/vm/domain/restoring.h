/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `vmtwin restore` leaves in a unit's directory: docs/internals/DISK-FORMAT.md. */
#ifndef VMTWIN_VM_DOMAIN_RESTORING_H
#define VMTWIN_VM_DOMAIN_RESTORING_H

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "vm/domain/overlays.h"

#define VM_RESTORING ".restoring" /* the files may be those of two VMs: none is started */
#define VM_RESTORED ".restored"	  /* they are complete, and the VM has not run since */
#define VM_RESTORE_WORK VM_UNUSED_DIR "/restoring"
#define VM_RESTORE_KEPT VM_UNUSED_DIR "/before-restore-" /* a time follows */

/* files: the unit's directory, or its store's data. */
static inline bool vm_is_half_restored(const char *files)
{
	char mark[PATH_MAX];
	snprintf(mark, sizeof mark, "%s/" VM_RESTORING, files);
	return access(mark, F_OK) == 0;
}

#endif
