/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes a unit's VM out of this host's libvirt, when its files are deleted. */
#ifndef VMTWIN_VM_UNIT_UNDEFINE_H
#define VMTWIN_VM_UNIT_UNDEFINE_H

#include <libvirt/libvirt.h>

#include "base/conf/unitconf.h"

/* Returns the VM, or NULL. One of the same name that has no file in the unit is a different VM. */
virDomainPtr unit_find_domain(virConnectPtr conn, const struct vt_unitconf *unit);
/* NVRAM and TPM go too. dom may be NULL. Returns 0, or a negative errno with the reason in fail. */
int unit_undefine(virDomainPtr dom, struct vt_fail *fail);

#endif
