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
 * Seals the dirty images on which `virsh start` would start the VM, or has started it. It changes
 * nothing unless this host is the primary. What fails is tried again at the next call.
 */
void ready_tend(virConnectPtr conn, const struct vt_unitconf *unit);

#endif
