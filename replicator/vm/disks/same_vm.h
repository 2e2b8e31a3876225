/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides whether a libvirt domain with a VM's name or uuid is an older definition of that VM. */
#ifndef VMTWIN_VM_DISKS_SAME_VM_H
#define VMTWIN_VM_DISKS_SAME_VM_H

#include "vm/definition/definition.h"

/*
 * Returns true if the domain `other` is the same VM as `ours`: one of its writable disks is in the
 * unit's directory ("" if there is none), or is a disk of ours too. at is as in struct vt_disks.
 */
bool vm_is_same(virDomainPtr other, const struct def_vm *ours, const char *directory,
		const char *at);

#endif
