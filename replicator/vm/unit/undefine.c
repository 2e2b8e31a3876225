// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/undefine.h"

#include <errno.h>
#include <libvirt/virterror.h>

#include "base/text/shell.h"
#include "vm/disks/layers.h"
#include "vm/disks/volume.h"
#include "vm/running/domain.h"

virDomainPtr unit_find_domain(virConnectPtr conn, const struct vt_unitconf *unit)
{
	virDomainPtr dom = virDomainLookupByName(conn, unit->domain);
	if (!dom)
		return NULL;
	DEF_AUTO struct def_vm def = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	struct vt_walk walk =
	    vt_layers_of(&def, vt_disks_with_volumes(conn, unit->directory,
						     VT_WORD("%s/data", unit->store)));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->place == VT_IN_UNIT)
			return dom;
	virDomainFree(dom);
	return NULL;
}

int unit_undefine(virDomainPtr dom, struct vt_fail *fail)
{
	const unsigned flags = VIR_DOMAIN_UNDEFINE_MANAGED_SAVE |
			       VIR_DOMAIN_UNDEFINE_SNAPSHOTS_METADATA |
			       VIR_DOMAIN_UNDEFINE_CHECKPOINTS_METADATA | VIR_DOMAIN_UNDEFINE_NVRAM;
	if (!dom)
		return 0;
	if (virDomainIsActive(dom) != 0)
		return vt_fail(fail, -EBUSY, "the VM runs outside of the cluster; end it with `%s`",
			       VT_SHELL("virsh", "destroy", VM_DOMAIN(dom)));
	if (virDomainUndefineFlags(dom, flags) < 0)
		return vt_fail(fail, -EIO, "libvirt does not forget the VM: %s",
			       virGetLastErrorMessage());
	return 0;
}
