/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libvirt deletes the state of a TPM when its domain is undefined, and the NVRAM if asked to, and
 * makes new ones at the next start without a word. So the unit has a copy of each in spare/, which
 * libvirt does not know, and the saved definition records that the VM has had them.
 */
#ifndef VMTWIN_VM_DOMAIN_SPARE_H
#define VMTWIN_VM_DOMAIN_SPARE_H

#include "vm/domain/definition.h"
#include "vm/domain/saved.h"

#define VM_SPARE_DIR "spare"
#define VM_SPARE_PATH (2 * VT_PATH_MAX + 64)

/* The files that a domain's XML has its states in, whether they are there or not. */
void vm_spare_list(const struct def_vm *def, const char *directory, struct vm_states *out);
/* Those of them that are there, or were when old was saved: into fresh. */
void vm_spare_record(const struct def_vm *def, const char *directory, const struct vm_saved *old,
		     struct vm_saved *fresh);
bool vm_spare_is_missing(const char *path); /* or empty */
/* The state is missing, and so is its copy. */
bool vm_spare_is_lost(const char *directory, const char *path);
/*
 * Brings the copy up to date; that of a missing state stays. replaced: "", or where the old copy is
 * kept, because libvirt has made another TPM. 0 or negative errno.
 */
int vm_spare_keep(const char *directory, const char *path, char replaced[VM_SPARE_PATH]);
/* Puts the copy in the state's place. A state that is there is kept with the end VT_TPM_REPLACED.
 * 1: done; 0: they are equal, or there is no copy; or negative errno. */
int vm_spare_restore(const char *directory, const char *path);

#endif
