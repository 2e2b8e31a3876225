/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The stores that no unit file names, so that `vmtwin leftovers` still finds what lies there
 * (docs/internals/DISK-FORMAT.md).
 */
#ifndef VMTWIN_VM_UNIT_FORMER_H
#define VMTWIN_VM_UNIT_FORMER_H

#include "base/conf/unitconf.h"
#include "base/paths.h"

#define FORMER_DIR VT_EVENTS_DIR "/former"

/*
 * Records the unit's places. `is_old_copy`: the files in its directory are not the ones that the VM
 * goes on with. A failure is ignored, because a unit must be able to end on a full disk.
 */
void former_record(const struct vt_unitconf *unit, bool is_old_copy);
/*
 * Reads the record `file` of FORMER_DIR: the name, domain, directory and store of *unit. The copy
 * is old only while none of its files has changed, since somebody may have chosen to use it.
 */
bool former_read(const char *file, struct vt_unitconf *unit, bool *is_old_copy);
void former_forget(const struct vt_unitconf *unit);

#endif
