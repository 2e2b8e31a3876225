// SPDX-License-Identifier: GPL-2.0-or-later
/* libvirt's side of an adoption: the domain, and whether others use its files. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/disks/volume.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "base/text/xml.h"
#include "commands/steps/adopt/adopt.h"

#define INACTIVE (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)

static int libvirt_fail(struct vt_fail *fail, const char *doing)
{
	return vt_fail(fail, -EIO, "%s: %s", doing, virGetLastErrorMessage());
}

int adopt_vm_check_off(const struct adopted_vm *vm, struct vt_fail *fail)
{
	int active = virDomainIsActive(vm->dom);
	if (active < 0)
		return libvirt_fail(fail, "libvirt does not report whether the VM is running");
	if (active)
		return vt_fail(fail, -EBUSY, "the VM is running; shut it down first: %s",
			       VT_SHELL("virsh", "shutdown", VM_DOMAIN(vm->dom)));
	return 0;
}

int adopt_vm_open(struct adopted_vm *vm, const char *uri, const char *domain, struct vt_fail *fail)
{
	vm->uri = uri;
	vm->conn = vm_libvirt_open(uri);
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
	if (!vm->only_planned) {
		int rc = adopt_vm_check_off(vm, fail);
		if (rc != 0)
			return rc;
	}
	if (virDomainHasManagedSaveImage(vm->dom, 0) == 1)
		return vt_fail(fail, -EBUSY,
			       "the VM's memory is saved (managedsave), and saved memory can't be "
			       "moved; start the VM and shut it down, or delete the saved memory: "
			       "%s",
			       VT_SHELL("virsh", "managedsave-remove", VM_DOMAIN(vm->dom)));
	vm->xml =
	    virDomainGetXMLDesc(vm->dom, vm->only_planned ? VIR_DOMAIN_XML_INACTIVE : INACTIVE);
	if (!vm->xml || virDomainGetAutostart(vm->dom, &vm->autostart) != 0)
		return libvirt_fail(fail, "libvirt does not return the VM's definition");
	return 0;
}

void adopt_vm_close(struct adopted_vm *vm)
{
	free(vm->xml);
	if (vm->dom)
		virDomainFree(vm->dom);
	if (vm->conn)
		virConnectClose(vm->conn);
	*vm = (struct adopted_vm){.conn = NULL};
}

int adopt_vm_set_autostart(const struct adopted_vm *vm, bool on, struct vt_fail *fail)
{
	if (virDomainSetAutostart(vm->dom, on) != 0)
		return libvirt_fail(fail, "libvirt could not change the VM's autostart");
	return 0;
}

int adopt_vm_define(struct adopted_vm *vm, const char *xml, struct vt_fail *fail)
{
	virDomainPtr dom = virDomainDefineXML(vm->conn, xml);
	if (!dom)
		return libvirt_fail(fail, "libvirt does not accept the new definition");
	virDomainFree(vm->dom);
	vm->dom = dom;
	return 0;
}

void adopt_vm_refresh_pools(const struct adopted_vm *vm)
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

struct other {
	virDomainPtr dom;
	const struct adopt_files *files;
	char top[VT_PATH_MAX]; /* the image of the disk that is being visited */
	struct vt_fail *fail;
	int rc;
};

/* Compares inodes, because a bind mount gives a file a second path. */
static const struct adopt_file *find_file(const struct adopt_files *files, const char *path)
{
	struct stat theirs, ours;
	if (stat(path, &theirs) != 0)
		return NULL;
	for (unsigned i = 0; i < files->count; i++)
		if (!files->file[i].base && lstat(files->file[i].from, &ours) == 0 &&
		    ours.st_dev == theirs.st_dev && ours.st_ino == theirs.st_ino)
			return &files->file[i];
	return NULL;
}

/* The advice copies the top image: a copy of the base would lack what a clone has written. */
static void inspect_layer(struct other *o, const struct vt_layer *l)
{
	const char *name = virDomainGetName(o->dom);
	if (o->rc != 0)
		return;
	if (vt_layer_is_top(l))
		vt_xml_copy(o->top, sizeof o->top, l->path[0] ? l->path : l->name);
	const struct adopt_file *f = find_file(o->files, l->path);
	if (f)
		o->rc = vt_fail(o->fail, -EBUSY,
				"%s is also used by the VM '%s', for its disk %s; while that VM is "
				"off, give it its own copy: %s, then enter FILE with %s",
				f->from, name, l->target,
				VT_SHELL("qemu-img", "convert", "-O", "qcow2", o->top, "FILE"),
				VT_SHELL("virsh", "edit", VM_DOMAIN(o->dom)));
	else if (l->pool[0] && virConnectNumOfStoragePools(virDomainGetConnect(o->dom)) < 0)
		o->rc = vt_fail(o->fail, -EIO,
				"it is unknown which images the VM '%s' uses, because libvirt does "
				"not list its storage pools; to see why: virsh pool-list",
				name);
}

static void inspect_xml(struct other *o, unsigned flags)
{
	DEF_AUTO struct def_vm def = def_query(o->dom, flags);
	const char *name = virDomainGetName(o->dom);
	struct vt_walk walk =
	    vt_layers_of(&def, vt_disks_with_volumes(virDomainGetConnect(o->dom), "", ""));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		inspect_layer(o, l);
	if (!def.valid && virGetLastErrorCode() != VIR_ERR_NO_DOMAIN)
		o->rc = vt_fail(o->fail, -EIO,
				"it is unknown which images the VM '%s' uses, because its "
				"definition can't be read; to see why: %s",
				name, VT_SHELL("virsh", "dumpxml", VM_DOMAIN(o->dom)));
}

/* Checks both the persistent definition of a domain and, if it runs, the live one. */
static int inspect_domain(const struct adopt_files *files, virDomainPtr dom, struct vt_fail *fail)
{
	struct other o = {.dom = dom, .files = files, .fail = fail};
	inspect_xml(&o, VIR_DOMAIN_XML_INACTIVE);
	if (o.rc == 0 && virDomainIsActive(dom) != 0)
		inspect_xml(&o, 0);
	return o.rc;
}

int adopt_vm_check_files_unshared(const struct adopted_vm *vm, const struct adopt_files *files,
				  struct vt_fail *fail)
{
	virDomainPtr *all = NULL;
	int n = virConnectListAllDomains(vm->conn, &all, 0), rc = 0;
	if (n < 0)
		return libvirt_fail(fail, "libvirt does not list its VMs");
	for (int i = 0; i < n; i++) {
		if (rc == 0 && strcmp(virDomainGetName(all[i]), virDomainGetName(vm->dom)) != 0)
			rc = inspect_domain(files, all[i], fail);
		virDomainFree(all[i]);
	}
	free(all);
	return rc;
}
