// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/namesake.h"

#include <errno.h>
#include <glib.h>
#include <libvirt/virterror.h>
#include <string.h>

#include "base/text/shell.h"
#include "vm/files/file.h"
#include "vm/disks/same_vm.h"

/*
 * An older libvirt refuses this flag, so the other domain stays. Without the flag, the TPM's state
 * would be deleted.
 */
#if !LIBVIR_CHECK_VERSION(8, 9, 0)
#define VIR_DOMAIN_UNDEFINE_KEEP_TPM (1 << 6)
#endif

static bool is_same_vm(const struct vm *vm, virDomainPtr other, const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	return vm_is_same(other, &def, vm->directory, vm_files_at(vm));
}

/* ---- another name, the same uuid ------------------------------------------------------------- */

static virDomainPtr find_by_uuid(struct vm *vm, const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.uuid[0])
		return NULL;
	return virDomainLookupByUUIDString(vm->conn, def.uuid);
}

static enum ocf_code rename_back(struct vm *vm, virDomainPtr dom, const char *name, const char *xml)
{
	if (!is_same_vm(vm, dom, xml))
		return ocf_fail(OCF_ERR_GENERIC,
				"domain %s can't be defined: libvirt on this host has another "
				"domain with its uuid, %s, whose disks are not those of %s. If %s "
				"is a copy, give it a uuid of its own; if nobody needs it: %s",
				vm->domain, name, vm->domain, name,
				VT_SHELL("virsh", "undefine", VM_DOMAIN(dom)));
	if (virDomainIsActive(dom) != 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"domain %s already runs on this host under the name %s, outside "
				"the cluster; shut it down: %s",
				vm->domain, name, VT_SHELL("virsh", "shutdown", VM_DOMAIN(dom)));
	if (virDomainRename(dom, vm->domain, 0) != 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"libvirt on this host knows domain %s as %s and can't rename it: "
				"%s; try: %s",
				vm->domain, name, virGetLastErrorMessage(),
				VT_SHELL("virsh", "domrename", VM_DOMAIN(dom), vm->domain));
	vm_unit_log(vm,
		    "libvirt on this host knew the VM as %s, and knows it as %s now; its name is "
		    "that of the unit's file (domain) on both hosts",
		    name, vm->domain);
	return OCF_SUCCESS;
}

virDomainPtr vm_rename_back(struct vm *vm, enum ocf_code *code)
{
	struct vt_fail doubt = {.code = 0}, fail = {.code = 0};
	*code = OCF_SUCCESS;
	guard_doing(vm->note, "reading %s", vm->config);
	if (!vm->config[0])
		return NULL;
	g_autofree char *xml = vm_read_file(vm->config, &doubt, &fail);
	if (!xml || doubt.code != 0)
		return NULL;
	virDomainPtr dom = find_by_uuid(vm, xml);
	if (!dom)
		return NULL;
	g_autofree char *name = g_strdup(virDomainGetName(dom));
	if (strcmp(name, vm->domain) != 0)
		*code = rename_back(vm, dom, name, xml);
	virDomainFree(dom); /* the handle has the old name */
	if (*code != OCF_SUCCESS)
		return NULL;
	return virDomainLookupByName(vm->conn, vm->domain);
}

/* ---- the same name, another uuid ------------------------------------------------------------- */

int vm_undefine_namesake(struct vm *vm, const char *xml, struct vt_fail *fail)
{
	virDomainPtr old = virDomainLookupByName(vm->conn, vm->domain);
	if (!old)
		return -1;
	int rc = -1;
	if (!is_same_vm(vm, old, xml))
		vt_fail(fail, -EEXIST,
			"libvirt on this host has another domain %s, whose disks are not this "
			"VM's; rename it: %s",
			vm->domain,
			VT_SHELL("virsh", "domrename", VM_DOMAIN(old),
				 VT_WORD("%s-old", vm->domain)));
	else if (virDomainSnapshotNum(old, 0) <= 0 && virDomainIsActive(old) == 0)
		rc = virDomainUndefineFlags(old, VIR_DOMAIN_UNDEFINE_MANAGED_SAVE |
						     VIR_DOMAIN_UNDEFINE_KEEP_NVRAM |
						     VIR_DOMAIN_UNDEFINE_KEEP_TPM);
	virDomainFree(old);
	if (rc == 0)
		ocf_log(vm->run, "warning",
			"libvirt knew another domain %s, with another uuid; it is replaced. Give "
			"%s a uuid, so that the guest sees the same machine on both hosts",
			vm->domain, vm->config);
	return rc;
}
