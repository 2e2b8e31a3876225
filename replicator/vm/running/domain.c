// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/domain.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/disks/same_vm.h"
#include "vm/files/file.h"

const char *vm_uuid(virDomainPtr dom, char out[VT_UUID_TEXT])
{
	if (virDomainGetUUIDString(dom, out) < 0)
		out[0] = '\0';
	return out;
}

/* The definition is read from the store, because the unit's directory may not be mounted. */
static struct def_vm read_definition(const struct vt_unitconf *unit)
{
	struct vt_fail doubt = {};
	const char *path = unit->drbd ? VT_WORD(VT_DOMAIN_DIR "/%s.xml", unit->name)
				      : VT_WORD("%s/data/%s.xml", unit->store, unit->domain);
	char *xml = vm_read_file(path, &doubt, NULL);
	struct def_vm def = def_read(doubt.code == 0 ? xml : NULL);
	free(xml);
	return def;
}

const char *vm_unit_uuid(const struct vt_unitconf *unit, char out[VT_UUID_TEXT])
{
	DEF_AUTO struct def_vm def = read_definition(unit);
	if (strlen(def.uuid) != VT_UUID_TEXT - 1)
		return vt_domain_uuid_here(unit->domain, out);
	return memcpy(out, def.uuid, VT_UUID_TEXT);
}

/* A VM that a person has defined anew has another UUID until its next start saves that. */
static bool is_other_vm(virDomainPtr dom, const struct vt_unitconf *unit)
{
	char uuid[VT_UUID_TEXT];
	DEF_AUTO struct def_vm def = read_definition(unit);
	if (!def.uuid[0] || strcasecmp(vm_uuid(dom, uuid), def.uuid) == 0)
		return false;
	if (unit->drbd)
		return !vm_is_same(dom, &def, "", "");
	return !vm_is_same(dom, &def, unit->directory, VT_WORD("%s/data", unit->store));
}

virDomainPtr vm_domain_of_unit(virConnectPtr conn, const struct vt_unitconf *unit,
			       struct vt_fail *fail)
{
	virDomainPtr dom = NULL;
	if (conn)
		dom = virDomainLookupByName(conn, unit->domain);
	if (!dom) {
		vt_fail(fail, -ENOENT, "libvirt does not find the VM: %s",
			virGetLastErrorMessage());
		return NULL;
	}
	if (!is_other_vm(dom, unit))
		return dom;
	vt_fail(fail, -EEXIST,
		"libvirt's domain %s on this host is another VM, with another UUID and other "
		"disks; shut that down and rename it: `%s`",
		unit->domain,
		VT_SHELL("virsh", "domrename", VM_DOMAIN(dom), VT_WORD("%s-old", unit->domain)));
	virDomainFree(dom);
	return NULL;
}
