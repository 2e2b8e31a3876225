/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libvirt deletes the state of a TPM when its domain is undefined, and the NVRAM if asked to, and
 * makes new ones at the next start without a word. So the unit has a copy of each in spare/, which
 * libvirt does not know, and the inventory records that the VM has had them.
 */
#ifndef VMTWIN_VM_DISKS_SPARE_H
#define VMTWIN_VM_DISKS_SPARE_H

#include "vm/definition/definition.h"
#include "vm/disks/saved.h"

#define VM_SPARE_DIR "spare"
#define VM_SPARE_PATH (2 * VT_PATH_MAX + 64)

/* Sets out to the paths of the domain's TPM state and NVRAM files, whether they exist or not. */
void vm_spare_list(const struct def_vm *def, const char *directory, struct vm_states *out);
/* Makes `had` list the domain's state files that exist, or that it has listed before. */
void vm_spare_record(const struct def_vm *def, const char *directory, struct vm_states *had);
/* Returns true if the file does not exist, or is empty. */
bool vm_spare_is_missing(const char *path);
/* Returns true if both the state file at path and its spare copy are missing or empty. */
bool vm_spare_is_lost(const char *directory, const char *path);
/*
 * Updates the spare copy of the state file at path; the copy of a missing state stays. If libvirt
 * has made another TPM, the old copy is renamed, and replaced gets its new path; else "". Returns
 * 0, or a negative errno.
 */
int vm_spare_update(const char *directory, const char *path, char replaced[VM_SPARE_PATH]);
/*
 * Copies the spare copy over the state file at path. An existing state is kept with the suffix
 * VT_TPM_REPLACED. Returns 1 if it was copied, 0 if the two are equal or there is no copy, or a
 * negative errno.
 */
int vm_spare_restore(const char *directory, const char *path);

#endif
