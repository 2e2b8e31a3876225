// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/storage/tpm.h"

#include <string.h>

#include "base/mounts/mount.h"
#include "vm/files/auto.h"
#include "vm/files/tpm.h"
#include "vm/definition/definition.h"

bool vm_tpm_is_libvirts(const char *xml)
{
	DEF_AUTO struct def_vm def = def_read(xml);
	return def.tpm.emulated && !def.tpm.state[0];
}

static bool has_libvirts(virDomainPtr dom, unsigned flags, char uuid[VIR_UUID_STRING_BUFLEN])
{
	g_autofree char *xml = virDomainGetXMLDesc(dom, flags);
	return xml && vm_tpm_is_libvirts(xml) && virDomainGetUUIDString(dom, uuid) == 0;
}

bool vm_tpm_is_elsewhere(virDomainPtr dom)
{
	char uuid[VIR_UUID_STRING_BUFLEN], place[VT_PATH_MAX];
	/* The other host binds what the definition has. */
	return has_libvirts(dom, 0, uuid) &&
	       (!has_libvirts(dom, VIR_DOMAIN_XML_INACTIVE, uuid) ||
		vt_tpm_place(place, uuid) < 0 || vt_mount_at(place, NULL, 0, NULL) != 1);
}

enum ocf_code vm_tpm_bind(struct vm *vm, virDomainPtr dom)
{
	char uuid[VIR_UUID_STRING_BUFLEN] = "";
	struct vt_fail fail = {.code = 0};
	if (!vm->directory[0] || !vm_is_local_qemu(vm) ||
	    !has_libvirts(dom, VIR_DOMAIN_XML_INACTIVE, uuid))
		return OCF_SUCCESS;
	guard_doing(vm->note, "binding the state of the TPM in %s", vm->directory);
	int rc = vt_tpm_bind(vm->domain, uuid, vm->directory, &fail);
	if (rc < 0)
		return ocf_fail(OCF_ERR_GENERIC,
				"domain %s is not started, because it would find another TPM: %s",
				vm->domain, fail.text);
	if (rc > 0)
		vm_unit_log(vm,
			    "the state of the VM's TPM is mirrored from now on: it was copied "
			    "from " VT_TPM_LIBVIRT "/%s to %s/" VT_TPM_DIR,
			    uuid, vm->directory);
	return OCF_SUCCESS;
}

void vm_tpm_save(const struct vm *vm, const char *xml, struct vm_report *report)
{
	struct vt_fail fail = {.code = 0};
	if (!vm_is_local_qemu(vm) || !vm_tpm_is_libvirts(xml))
		return;
	DEF_AUTO struct def_vm def = def_read(xml);
	int rc = vt_tpm_save(def.uuid, vm->directory, &fail);
	if (rc < 0)
		vm_report(report, "warning",
			  "domain %s: %s; after a failover the VM would find another TPM",
			  vm->domain, fail.text);
	else if (rc > 0)
		vm_report(report, "notice",
			  "the state of the TPM of domain %s is copied to %s/" VT_TPM_DIR
			  " until the VM's next start, and mirrored by every write from then on",
			  vm->domain, vm->directory);
}

void vm_tpm_keep(const struct vm *vm, virDomainPtr dom)
{
	if (virDomainIsPersistent(dom) != 0 || virDomainIsActive(dom) != 1)
		return;
	g_autofree char *xml = virDomainGetXMLDesc(dom, VM_INACTIVE);
	if (!xml || !vm_tpm_is_libvirts(xml))
		return;
	g_autoptr(virDomain) again = virDomainDefineXML(vm->conn, xml);
	if (!again)
		return;
	ocf_log(vm->run, "notice",
		"domain %s was undefined while it runs; it is defined again, because libvirt would "
		"delete the state of its TPM. To give up the VM: vmtwin-config remove %s",
		vm->domain, vm->unit ? vm->unit : vm->domain);
}

void vm_tpm_unbind(const struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	if (vt_tpm_unbind(vm->domain, &fail) < 0)
		ocf_log(vm->run, "warning", "domain %s: %s", vm->domain, fail.text);
}
