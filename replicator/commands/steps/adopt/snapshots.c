// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads libvirt's snapshots of a VM that is adopted, and redefines them with the new paths. */
#include <errno.h>
#include <glib.h>
#include <libvirt/virterror.h>
#include <stdlib.h>

#include "commands/steps/adopt/adopt.h"
#include "base/text/shell.h"
#include "vm/running/domain.h"

typedef int (*snapshot_step)(virDomainSnapshotPtr snapshot, const char *xml, const void *ctx,
			     struct vt_fail *fail);

static int for_each(const struct adopted_vm *vm, snapshot_step step, const void *ctx,
		    struct vt_fail *fail)
{
	g_autofree virDomainSnapshotPtr *all = NULL;
	int count = virDomainListAllSnapshots(vm->dom, &all, 0), rc = 0;
	if (count < 0)
		return vt_fail(fail, -EIO, "libvirt does not list the VM's snapshots: %s",
			       virGetLastErrorMessage());
	for (int i = 0; i < count; i++) {
		g_autofree char *xml =
		    virDomainSnapshotGetXMLDesc(all[i], VIR_DOMAIN_SNAPSHOT_XML_SECURE);
		if (rc == 0 && xml)
			rc = step(all[i], xml, ctx, fail);
		else if (rc == 0)
			rc = vt_fail(fail, -EIO, "libvirt does not return the snapshot %s: %s",
				     virDomainSnapshotGetName(all[i]), virGetLastErrorMessage());
		virDomainSnapshotFree(all[i]);
	}
	return rc;
}

static int visit(virDomainSnapshotPtr snapshot, const char *xml, const void *ctx,
		 struct vt_fail *fail)
{
	const struct adopt_visitor *visitor = ctx;
	DEF_AUTO struct def_vm def = def_read_snapshot(xml);
	if (!def.valid)
		return vt_fail(fail, -EINVAL, "the XML of the snapshot %s cannot be read",
			       virDomainSnapshotGetName(snapshot));
	visitor->visit(&def, visitor->ctx);
	return 0;
}

int adopt_snapshots_visit(const struct adopted_vm *vm, struct adopt_visitor visitor,
			  struct vt_fail *fail)
{
	return for_each(vm, visit, &visitor, fail);
}

static int rewrite(virDomainSnapshotPtr snapshot, const char *xml, const void *ctx,
		   struct vt_fail *fail)
{
	virDomainPtr dom = virDomainSnapshotGetDomain(snapshot);
	const char *name = virDomainSnapshotGetName(snapshot);
	unsigned flags = VIR_DOMAIN_SNAPSHOT_CREATE_REDEFINE;
	if (virDomainSnapshotIsCurrent(snapshot, 0) == 1)
		flags |= VIR_DOMAIN_SNAPSHOT_CREATE_CURRENT;
	g_autofree char *fresh = adopt_xml_rewrite(xml, ctx);
	if (!fresh)
		return vt_fail(fail, -ENOMEM, "out of memory");
	virDomainSnapshotPtr made = virDomainSnapshotCreateXML(dom, fresh, flags);
	if (!made)
		return vt_fail(fail, -EIO,
			       "libvirt does not accept the new paths in the snapshot %s: %s; to "
			       "do without that snapshot: %s",
			       name, virGetLastErrorMessage(),
			       VT_SHELL("virsh", "snapshot-delete", VM_DOMAIN(dom), name,
					"--metadata"));
	virDomainSnapshotFree(made);
	return 0;
}

int adopt_snapshots_rewrite(const struct adopted_vm *vm, const struct adopt_rewrite *how,
			    struct vt_fail *fail)
{
	return for_each(vm, rewrite, how, fail);
}
