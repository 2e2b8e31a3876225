/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Is a domain of libvirt that has a VM's name or uuid just an older definition of that VM? */
#ifndef VMTWIN_DOMAIN_SAME_VM_H
#define VMTWIN_DOMAIN_SAME_VM_H

#include <libvirt/libvirt.h>
#include <stdbool.h>

struct _xmlNode;

/* One of its disks is in the unit's directory ("": none), or the VM's <domain> has it too.
 * at: as in struct vt_disks. */
bool vm_is_same(virDomainPtr other, const struct _xmlNode *domain, const char *directory,
		const char *at);

#endif
