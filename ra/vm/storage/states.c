// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/states.h"

#include <stdio.h>
#include <string.h>

#include "vm/disks/layers.h"
#include "vm/files/tpm.h"
#include "vm/disks/spare.h"

void vm_states_keep(const struct vm *vm, const struct vm_states *states)
{
	char replaced[VM_SPARE_PATH];
	for (unsigned i = 0; i < states->count; i++) {
		const char *path = states->path[i];
		int rc = vm_spare_update(vm->directory, path, replaced);
		if (replaced[0])
			vm_unit_log(vm,
				    "the VM's TPM was deleted, and another state was put in its "
				    "place; the old one is kept as %s. To return to it, stop the "
				    "VM and copy it to %s",
				    replaced, path);
		if (rc < 0)
			vm_unit_log(vm,
				    "can't copy %s to %s/" VM_SPARE_DIR
				    ": %s; if it is deleted, its last changes are lost",
				    path, vm->directory, strerror(-rc));
	}
}

/*
 * Returns true if the file is outside the unit, and the VM has since used the other host's file of
 * that name.
 */
static bool is_outdated(const struct vm *vm, const char *path, const struct records *r)
{
	const struct vt_disks where = {.directory = vm->directory, .at = vm->directory};
	return vt_layers_locate(where, path).place == VT_LOCAL && !records_ran_here(r) &&
	       vm_states_have(&r->inventory->states, path);
}

static enum ocf_code restore(const struct vm *vm, const char *path, const struct records *r)
{
	bool missing = vm_spare_is_missing(path);
	if (vm_spare_is_lost(vm->directory, path) && vm_states_have(&r->inventory->states, path))
		return ocf_fail(vt_path_inside(path, vm->directory) ? OCF_ERR_CONFIGURED
								    : OCF_ERR_GENERIC,
				"the VM's TPM or NVRAM is gone: %s is missing, and so is its copy "
				"in %s/" VM_SPARE_DIR
				". Put it back from a backup, then: pcs resource cleanup %s. To "
				"start the VM without it: vmtwin force-start %s",
				path, vm->directory, vm->run->instance, vm->unit);
	if (!missing && !is_outdated(vm, path, r))
		return OCF_SUCCESS;
	int rc = vm_spare_restore(vm->directory, path);
	if (rc < 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"the VM would find another TPM or NVRAM: can't restore %s from "
				"%s/" VM_SPARE_DIR ": %s",
				path, vm->directory, strerror(-rc));
	if (rc > 0)
		vm_log_to_both(vm, "notice",
			       "%s %s, and is restored from its copy in %s/" VM_SPARE_DIR "%s",
			       path, missing ? "was missing" : "was older than the other host's",
			       vm->directory,
			       missing ? ""
				       : "; this host's first one is kept with the "
					 "end " VT_TPM_REPLACED);
	return OCF_SUCCESS;
}

enum ocf_code vm_states_restore(const struct vm *vm, const char *xml, const struct records *r)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	struct vm_states all = {.count = 0};
	enum ocf_code code = OCF_SUCCESS;
	guard_doing(vm->note, "looking for the VM's TPM and NVRAM");
	if (vm->directory[0])
		vm_spare_list(&def, vm->directory, &all);
	for (unsigned i = 0; i < all.count && code == OCF_SUCCESS; i++)
		code = restore(vm, all.path[i], r);
	return code;
}
