// SPDX-License-Identifier: GPL-2.0-or-later
/* libvirt's side of an adoption: the domain, and whether others use its files. */
#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "domain/image.h"
#include "base/xml.h"
#include "adopt/adopt.h"

#define CHAIN_MAX 64 /* images below one another */
#define INACTIVE (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)

static void quiet(void *data, virErrorPtr err)
{
	(void)data;
	(void)err; /* told by the caller */
}

static int libvirt_fail(struct vt_fail *fail, const char *doing)
{
	return vt_fail(fail, -EIO, "%s: %s", doing, virGetLastErrorMessage());
}

int ad_vm_is_off(const struct ad_vm *vm, struct vt_fail *fail)
{
	const char *name = virDomainGetName(vm->dom);
	int active = virDomainIsActive(vm->dom);
	if (active < 0)
		return libvirt_fail(fail, "libvirt does not report whether the VM is running");
	return active ? vt_fail(fail, -EBUSY,
				"the VM is running; shut it down first: virsh shutdown %s", name)
		      : 0;
}

int ad_vm_open(struct ad_vm *vm, const char *uri, const char *domain, struct vt_fail *fail)
{
	vm->uri = uri;
	virSetErrorFunc(NULL, quiet);
	vm->conn = virConnectOpen(uri);
	if (!vm->conn)
		return vt_fail(fail, -ENOTCONN,
			       "libvirt does not answer (%s): systemctl start libvirtd (or "
			       "virtqemud)",
			       virGetLastErrorMessage());
	vm->dom = virDomainLookupByName(vm->conn, domain);
	if (!vm->dom && virGetLastErrorCode() != VIR_ERR_NO_DOMAIN)
		return libvirt_fail(fail, "libvirt could not look up the VM");
	if (!vm->dom)
		return vt_fail(fail, -ENOENT,
			       "libvirt has no VM of this name on this host; to list the VMs: "
			       "virsh list --all");
	if (virDomainIsPersistent(vm->dom) == 0)
		return vt_fail(fail, -EINVAL,
			       "the VM is transient, which means that libvirt forgets it when it "
			       "stops; define it first: virsh define FILE.xml");
	int rc = vm->only_planned ? 0 : ad_vm_is_off(vm, fail);
	if (rc != 0)
		return rc;
	if (virDomainHasManagedSaveImage(vm->dom, 0) == 1)
		return vt_fail(fail, -EBUSY,
			       "the VM's memory is saved (managedsave), and saved memory can't be "
			       "moved; start the VM and shut it down, or delete the saved memory: "
			       "virsh managedsave-remove %s",
			       domain);
	vm->xml =
	    virDomainGetXMLDesc(vm->dom, vm->only_planned ? VIR_DOMAIN_XML_INACTIVE : INACTIVE);
	if (!vm->xml || virDomainGetAutostart(vm->dom, &vm->autostart) != 0)
		return libvirt_fail(fail, "libvirt does not return the VM's definition");
	return 0;
}

void ad_vm_close(struct ad_vm *vm)
{
	free(vm->xml);
	if (vm->dom)
		virDomainFree(vm->dom);
	if (vm->conn)
		virConnectClose(vm->conn);
	*vm = (struct ad_vm){.conn = NULL};
}

int ad_vm_autostart(const struct ad_vm *vm, bool on, struct vt_fail *fail)
{
	return virDomainSetAutostart(vm->dom, on) == 0
		   ? 0
		   : libvirt_fail(fail, "libvirt could not change the VM's autostart");
}

int ad_vm_define(struct ad_vm *vm, const char *xml, struct vt_fail *fail)
{
	virDomainPtr dom = virDomainDefineXML(vm->conn, xml);
	if (!dom)
		return libvirt_fail(fail, "libvirt does not accept the new definition");
	virDomainFree(vm->dom);
	vm->dom = dom;
	return 0;
}

void ad_vm_refresh_pools(const struct ad_vm *vm)
{
	virStoragePoolPtr *all = NULL;
	int n = virConnectListAllStoragePools(vm->conn, &all,
					      VIR_CONNECT_LIST_STORAGE_POOLS_ACTIVE |
						  VIR_CONNECT_LIST_STORAGE_POOLS_DIR |
						  VIR_CONNECT_LIST_STORAGE_POOLS_FS);
	for (int i = 0; i < n; i++) {
		virStoragePoolRefresh(all[i], 0);
		virStoragePoolFree(all[i]);
	}
	free(all);
}

/* ---- do others use its files ----------------------------------------------------------------- */

/* The image and those below it. One of ours: -EBUSY. */
static int look_at_chain(const struct ad_files *files, const char *path, const char *other,
			 struct vt_fail *fail)
{
	char at[VT_PATH_MAX], name[VT_PATH_MAX], below[VT_PATH_MAX];
	struct vt_image head;
	snprintf(at, sizeof at, "%.*s", VT_PATH_MAX - 1, path);
	for (int i = 0; i < CHAIN_MAX; i++) {
		char *real = realpath(at, NULL);
		const struct ad_file *f = real ? ad_files_find(files, real) : NULL;
		free(real);
		if (f)
			return vt_fail(fail, -EBUSY,
				       "%s is also used by the VM '%s'; give each VM its own copy: "
				       "qemu-img convert -O qcow2 %s FILE, then virsh edit %s",
				       f->from, other, f->from, other);
		int fd = open(at, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
		int rc = fd < 0 ? 0 : vt_image_read(fd, &head, name);
		if (fd >= 0)
			close(fd);
		if (rc <= 0 || !name[0] || !vt_path_beside(at, name, below))
			return 0;
		memcpy(at, below, sizeof at);
	}
	return 0;
}

static int look_at_domain(const struct ad_files *files, virDomainPtr dom, struct vt_fail *fail)
{
	char *xml = virDomainGetXMLDesc(dom, VIR_DOMAIN_XML_INACTIVE);
	xmlDoc *doc = xml ? vt_xml_read(xml) : NULL;
	const xmlNode *devices = vt_xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "devices");
	int rc = 0;
	for (const xmlNode *n = devices ? devices->children : NULL; n && rc == 0; n = n->next) {
		const char *file =
		    vt_xml_is(n, "disk") ? vt_xml_attr(vt_xml_child(n, "source"), "file") : "";
		if (file[0])
			rc = look_at_chain(files, file, virDomainGetName(dom), fail);
	}
	xmlFreeDoc(doc);
	free(xml);
	return rc;
}

int ad_vm_alone(const struct ad_vm *vm, const struct ad_files *files, struct vt_fail *fail)
{
	virDomainPtr *all = NULL;
	int n = virConnectListAllDomains(vm->conn, &all, 0), rc = 0;
	if (n < 0)
		return libvirt_fail(fail, "libvirt does not list its VMs");
	for (int i = 0; i < n; i++) {
		if (rc == 0 && strcmp(virDomainGetName(all[i]), virDomainGetName(vm->dom)) != 0)
			rc = look_at_domain(files, all[i], fail);
		virDomainFree(all[i]);
	}
	free(all);
	return rc;
}
