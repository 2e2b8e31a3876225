// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/dependents.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/disks/volume.h"

/* flags chooses between the domain's two definitions. */
static int check_domain(virDomainPtr dom, unsigned flags, struct vt_disks where, const char *path,
			struct vt_fail *fail)
{
	DEF_AUTO struct def_vm def = def_query(dom, flags);
	if (!def.valid && virGetLastErrorCode() != VIR_ERR_NO_DOMAIN)
		return vt_fail(fail, -EIO, "libvirt does not tell the disks of %s: %s",
			       virDomainGetName(dom), virGetLastErrorMessage());
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->path[0] && vt_path_within(l->path, path))
			return vt_fail(fail, -EBUSY, "disk %s of the VM %s needs %s", l->target,
				       def.name, l->path);
	for (const struct def_need *need = def.needs; need; need = need->next) {
		const struct vt_layer file = vt_layers_locate(where, need->name);
		if (need->name[0] == '/' && vt_path_within(file.path, path))
			return vt_fail(fail, -EBUSY, "the VM %s needs %s", def.name, file.path);
	}
	return 0;
}

int vm_check_no_dependent(virConnectPtr conn, const struct vt_unitconf *unit, const char *path,
			  struct vt_fail *fail)
{
	char real[VT_PATH_MAX];
	virDomainPtr *all = NULL;
	const struct vt_disks where =
	    vt_disks_with_volumes(conn, unit->directory, VT_WORD("%s/data", unit->store));
	int rc = 0, count = virConnectListAllDomains(conn, &all, 0);
	if (count < 0)
		return vt_fail(fail, -EIO, "libvirt does not list its VMs: %s",
			       virGetLastErrorMessage());
	vm_real_path(path, real);
	for (int i = 0; i < count; i++) {
		const char *name = virDomainGetName(all[i]);
		bool is_trial = strncmp(name, VT_TRIAL_PREFIX, strlen(VT_TRIAL_PREFIX)) == 0;
		bool is_other = strcmp(name, unit->domain) != 0 && !is_trial;
		if (rc == 0 && is_other)
			rc = check_domain(all[i], 0, where, real, fail);
		if (rc == 0 && is_other)
			rc = check_domain(all[i], VIR_DOMAIN_XML_INACTIVE, where, real, fail);
		virDomainFree(all[i]);
	}
	free(all);
	return rc;
}
