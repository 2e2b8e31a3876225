/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which of libvirt's domains is meant. base/text/domain.h says why a name is not enough. */
#ifndef VMTWIN_VM_RUNNING_DOMAIN_H
#define VMTWIN_VM_RUNNING_DOMAIN_H

#include <libvirt/libvirt.h>

#include "base/conf/unitconf.h"
#include "base/os/domain_files.h"

/* The word for virsh for libvirt's handle, and for a unit's VM. Both last as VT_WORD() does. */
#define VM_DOMAIN(dom) vt_domain(vm_uuid(dom, (char[VT_UUID_TEXT]){""}), virDomainGetName(dom))
#define VM_DOMAIN_OF_UNIT(unit) \
	vt_domain(vm_unit_uuid(unit, (char[VT_UUID_TEXT]){""}), (unit)->domain)

/* Writes the handle's UUID to out, and returns out. libvirtd is not asked. */
const char *vm_uuid(virDomainPtr dom, char out[VT_UUID_TEXT]);
/*
 * Writes the UUID in the unit's definition on this host to out. Without one it is that of the
 * domain which has the VM's name here, or else "". Returns out.
 */
const char *vm_unit_uuid(const struct vt_unitconf *unit, char out[VT_UUID_TEXT]);
/*
 * Returns the unit's domain, which the caller frees, or NULL with the reason in fail. conn may be
 * the NULL of a connection that has just failed. A domain that has the VM's name, but neither its
 * UUID nor its disks, is another VM and is never returned.
 */
virDomainPtr vm_domain_of_unit(virConnectPtr conn, const struct vt_unitconf *unit,
			       struct vt_fail *fail);

#endif
