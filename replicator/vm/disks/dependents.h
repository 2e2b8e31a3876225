/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Other VMs that need a unit's files, as clones do. */
#ifndef VMTWIN_VM_DISKS_DEPENDENTS_H
#define VMTWIN_VM_DISKS_DEPENDENTS_H

#include <libvirt/libvirt.h>

#include "base/conf/unitconf.h"

/*
 * Checks that no other domain of this libvirt uses `path`, which is a file of the unit or its whole
 * directory. Returns 0, -EBUSY if one does, or -EIO if libvirt does not answer; fail says which.
 */
int vm_check_no_dependent(virConnectPtr conn, const struct vt_unitconf *unit, const char *path,
			  struct vt_fail *fail);

#endif
