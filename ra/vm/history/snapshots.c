// SPDX-License-Identifier: GPL-2.0-or-later
/* The libvirt operations on snapshots (struct vm_kind). */
#include <libvirt/virterror.h>
#include <stdlib.h>

#include "ra/vm/history/history.h"
#include "vm/files/auto.h"

static bool send_one(virDomainSnapshotPtr snapshot, int fd)
{
	g_autofree char *xml =
	    virDomainSnapshotGetXMLDesc(snapshot, VIR_DOMAIN_SNAPSHOT_XML_SECURE);
	return xml && vm_send_text(fd, virDomainSnapshotGetName(snapshot)) && vm_send_text(fd, xml);
}

static bool send_all(virDomainPtr dom, int fd)
{
	virDomainSnapshotPtr *all = NULL;
	int n = virDomainListAllSnapshots(dom, &all, 0);
	const char *current = "";
	for (int i = 0; i < n; i++)
		if (virDomainSnapshotIsCurrent(all[i], 0) == 1)
			current = virDomainSnapshotGetName(all[i]);
	bool sent = n >= 0 && vm_send_text(fd, current);
	for (int i = 0; i < n; i++) {
		sent = sent && send_one(all[i], fd);
		virDomainSnapshotFree(all[i]);
	}
	free(all);
	return sent && vm_send_text(fd, "");
}

/* libvirt accepts no snapshot for a domain that is off and has a checkpoint. */
static bool may_redefine(virDomainPtr dom)
{
	return virDomainListAllCheckpoints(dom, NULL, 0) <= 0;
}

static bool redefine(virDomainPtr dom, const char *xml, bool current)
{
	unsigned flags = VIR_DOMAIN_SNAPSHOT_CREATE_REDEFINE |
			 (current ? VIR_DOMAIN_SNAPSHOT_CREATE_CURRENT : 0);
	g_autoptr(virDomainSnapshot) snapshot = virDomainSnapshotCreateXML(dom, xml, flags);
	return snapshot != NULL;
}

static void forget_all(struct vm *vm, virDomainPtr dom)
{
	virDomainSnapshotPtr *all = NULL;
	int n = virDomainListAllSnapshots(dom, &all, 0);
	for (int i = 0; i < n; i++) {
		bool kept =
		    vm_history_forget(vm, "snapshots", virDomainSnapshotGetName(all[i]),
				      virDomainSnapshotGetXMLDesc(all[i],
								  VIR_DOMAIN_SNAPSHOT_XML_SECURE));
		if (kept &&
		    virDomainSnapshotDelete(all[i], VIR_DOMAIN_SNAPSHOT_DELETE_METADATA_ONLY) != 0)
			vm_log_to_both(vm, "warning",
				       "libvirt does not forget the snapshot %s of domain %s: %s",
				       virDomainSnapshotGetName(all[i]), vm->domain,
				       virGetLastErrorMessage());
		virDomainSnapshotFree(all[i]);
	}
	free(all);
}

const struct vm_kind vm_snapshots = {"snapshots",  "snapshot", send_all,
				     may_redefine, redefine,   forget_all};
