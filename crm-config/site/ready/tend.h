/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does for a VM what its agent would, because Pacemaker calls no agent for a VM that it keeps off,
 * or during a maintenance.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_TEND_H
#define VMTWIN_CRM_CONFIG_SITE_READY_TEND_H

#include <libvirt/libvirt.h>

#include "base/conf/unitconf.h"

/*
 * Keeps the records of a VM that is off in step with this host's libvirt, and seals the dirty
 * images on which `virsh start` would start the VM, or has started it. It changes the unit only if
 * this host is the primary. What fails is tried again at the next call. `disabled` says that the
 * cluster is not about to start the VM.
 */
void ready_tend(virConnectPtr conn, const struct vt_unitconf *unit, bool disabled);
/* Returns true if this host is the unit's primary, and its directory would not keep anybody
 * waiting. */
bool ready_is_writable_here(const struct vt_unitconf *unit);

#endif
