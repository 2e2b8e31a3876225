/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Carries libvirt's secrets of a VM, such as the key of an encrypted disk, as one text
 * (docs/internals/DISK-FORMAT.md). Each host keeps its own, outside of the unit.
 */
#ifndef VMTWIN_VM_RUNNING_SECRETS_H
#define VMTWIN_VM_RUNNING_SECRETS_H

#include "base/log.h"
#include "vm/definition/definition.h"

#define VM_SECRETS_MAX (128u << 10) /* bytes of that text, so that an errand can carry it */

/*
 * Returns the text of all the VM's secrets that this host can read, which the caller frees with
 * g_free(). Sets *lacking to one of the others, or to NULL.
 */
char *vm_secrets_export(const struct def_vm *def, const struct def_secret **lacking);
/*
 * Gives this host's libvirt those secrets of the text that it lacks. It changes no other, but fails
 * if one has another value. Returns 0, or a negative errno with the reason in fail.
 */
int vm_secrets_import(const char *text, struct vt_fail *fail);
/*
 * Writes a fingerprint of the keys that decrypt the VM's data to out[cap], for the other host to
 * compare. Without the cluster's key it does not help to guess them. Writes "" if the VM has no
 * key, or if this host cannot read one of them.
 */
void vm_secrets_fingerprint(const struct def_vm *def, char *out, size_t cap);

#endif
