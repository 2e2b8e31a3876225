/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What `vmtwin restore` leaves in a unit's directory: docs/internals/DISK-FORMAT.md. */
#ifndef VMTWIN_VM_DISKS_RESTORING_H
#define VMTWIN_VM_DISKS_RESTORING_H

/* A folder in the unit's directory for what has been put aside. No image is looked for there. */
#define VM_UNUSED_DIR "unused"
#define VM_RESTORE_WORK VM_UNUSED_DIR "/restoring"
#define VM_RESTORE_KEPT VM_UNUSED_DIR "/before-restore-" /* a time follows */

#endif
