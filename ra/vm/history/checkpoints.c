// SPDX-License-Identifier: GPL-2.0-or-later
/* The libvirt operations on backup checkpoints (struct vm_kind), and their check after a start. */
#include <libvirt/virterror.h>
#include <stdlib.h>

#include "ra/vm/history/history.h"
#include "vm/disks/disks.h"
#include "vm/files/auto.h"

/* Percent of start's time limit. Checkpoints that are not verified by then stay as they are. */
#define VERIFY_SHARE 60

static bool send_one(virDomainCheckpointPtr checkpoint, int fd)
{
	g_autofree char *xml =
	    virDomainCheckpointGetXMLDesc(checkpoint, VIR_DOMAIN_CHECKPOINT_XML_SECURE);
	return xml && vm_send_text(fd, virDomainCheckpointGetName(checkpoint)) &&
	       vm_send_text(fd, xml);
}

static bool send_all(virDomainPtr dom, int fd)
{
	virDomainCheckpointPtr *all = NULL;
	int n = virDomainListAllCheckpoints(dom, &all, 0);
	/* libvirt has no call for the current checkpoint. It takes the last one as current. */
	const char *current = "";
	bool sent = n >= 0 && vm_send_text(fd, current);
	for (int i = 0; i < n; i++) {
		sent = sent && send_one(all[i], fd);
		virDomainCheckpointFree(all[i]);
	}
	free(all);
	return sent && vm_send_text(fd, "");
}

static bool redefine(virDomainPtr dom, const char *xml, [[maybe_unused]] bool current)
{
	g_autoptr(virDomainCheckpoint) checkpoint =
	    virDomainCheckpointCreateXML(dom, xml, VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE);
	return checkpoint != NULL;
}

static void forget_all(struct vm *vm, virDomainPtr dom)
{
	virDomainCheckpointPtr *all = NULL;
	int n = virDomainListAllCheckpoints(dom, &all, 0);
	for (int i = 0; i < n; i++) {
		bool kept = vm_history_forget(
		    vm, "checkpoints", virDomainCheckpointGetName(all[i]),
		    virDomainCheckpointGetXMLDesc(all[i], VIR_DOMAIN_CHECKPOINT_XML_SECURE));
		if (kept &&
		    virDomainCheckpointDelete(all[i], VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY) !=
			0)
			vm_log_to_both(vm, "warning",
				       "libvirt does not forget the checkpoint %s of domain %s: %s",
				       virDomainCheckpointGetName(all[i]), vm->domain,
				       virGetLastErrorMessage());
		virDomainCheckpointFree(all[i]);
	}
	free(all);
}

const struct vm_kind vm_checkpoints = {"checkpoints", "checkpoint", send_all,
				       NULL,	      redefine,	    forget_all};

/* Returns the checkpoint's XML as that of one which has only this disk, and no parent. */
static char *with_one_disk(const char *xml, unsigned number)
{
	g_autoptr(xmlDoc) doc = vt_xml_read(xml);
	xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	const xmlNode *disks = vt_xml_child(root, "disks");
	unsigned count = 0;
	vt_xml_drop(vt_xml_child(root, "parent"));
	for (xmlNode *disk = disks ? disks->children : NULL; disk; disk = disk->next) {
		if (!vt_xml_is(disk, "disk") || count++ == number)
			continue;
		vt_xml_set(disk, "checkpoint", "no");
		xmlUnsetProp(disk, BAD_CAST "bitmap");
	}
	if (number >= count)
		return NULL;
	return vm_disks_format_xml(doc);
}

/*
 * libvirt deletes no bitmap of a checkpoint if one of them is missing: QEMU may have had no time to
 * write it, and a raw image has none. The others would keep their disks from growing, and their
 * name from being used again.
 */
static void delete_bitmaps(virDomainPtr dom, const char *xml)
{
	char *one;
	for (unsigned number = 0; (one = with_one_disk(xml, number)); number++) {
		g_autoptr(virDomainCheckpoint) part =
		    virDomainCheckpointCreateXML(dom, one, VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE);
		free(one);
		if (part && virDomainCheckpointDelete(part, 0) != 0)
			virDomainCheckpointDelete(part, VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY);
	}
}

static bool delete (virDomainPtr dom, virDomainCheckpointPtr checkpoint, const char *xml)
{
	if (virDomainCheckpointDelete(checkpoint, 0) == 0)
		return true;
	if (virDomainCheckpointDelete(checkpoint, VIR_DOMAIN_CHECKPOINT_DELETE_METADATA_ONLY) != 0)
		return false;
	delete_bitmaps(dom, xml);
	return true;
}

void vm_checkpoints_verify(struct vm *vm, virDomainPtr dom)
{
	const unsigned verify =
	    VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE | VIR_DOMAIN_CHECKPOINT_CREATE_REDEFINE_VALIDATE;
	virDomainCheckpointPtr *all = NULL;
	int n = virDomainListAllCheckpoints(dom, &all, VIR_DOMAIN_CHECKPOINT_LIST_TOPOLOGICAL);
	guard_doing(vm->note, "verifying the checkpoints of domain %s", vm->domain);
	for (int i = 0; i < n; i++) {
		const char *name = virDomainCheckpointGetName(all[i]);
		/*
		 * The VM already runs, and a start that reports that too late would count as
		 * failed.
		 */
		bool in_time = ocf_ms_late(vm->run, VERIFY_SHARE) > 0;
		g_autofree char *xml = NULL;
		g_autoptr(virDomainCheckpoint) valid = NULL;
		if (in_time)
			xml =
			    virDomainCheckpointGetXMLDesc(all[i], VIR_DOMAIN_CHECKPOINT_XML_SECURE);
		if (xml)
			valid = virDomainCheckpointCreateXML(dom, xml, verify);
		if (xml && !valid && virGetLastErrorCode() == VIR_ERR_CHECKPOINT_INCONSISTENT) {
			bool deleted = delete (dom, all[i], xml);
			vm_log_to_both(vm, "notice",
				       "checkpoint %s of domain %s %s: the VM did not shut down in "
				       "order, so the next backup must be a full one",
				       name, vm->domain,
				       deleted ? "is deleted"
					       : "is not valid, but can't be deleted");
		}
		virDomainCheckpointFree(all[i]);
	}
	free(all);
}
