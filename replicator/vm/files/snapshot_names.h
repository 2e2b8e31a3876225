/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names of a snapshot's files in the unit (docs/internals/DISK-FORMAT.md). */
#ifndef VMTWIN_VM_FILES_SNAPSHOT_NAMES_H
#define VMTWIN_VM_FILES_SNAPSHOT_NAMES_H

#define SNAPSHOT_DIR "vmtwin-snapshot"
#define SNAPSHOT_OVERLAY_PREFIX SNAPSHOT_DIR "-"
/* In that folder: */
#define SNAPSHOT_DEFINITION "definition.xml"
#define SNAPSHOT_TIME "time"

#endif
