// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/choose.h"

#include <errno.h>
#include <unistd.h>

#include "base/conf/trust.h"
#include "base/os/domain_files.h"
#include "base/text/shell.h"
#include "ra/vm/start/refuse.h"
#include "vm/definition/portable.h"
#include "vm/files/file.h"
#include "vm/inventory/edits.h"

/*
 * Accepts a file that other users could have written, if it equals libvirt's definition from the
 * last start here, which only root can write. The file's directory then becomes root's.
 */
static bool is_known(const struct vm *vm, const char *xml, const char *libvirts)
{
	if (!libvirts || !vm_portable_same(xml, strlen(xml), libvirts))
		return false;
	int at = vm_open_directory(vm->config);
	bool same = at >= 0 && vt_trust_take(at) == 0;
	if (at >= 0)
		close(at);
	return same;
}

static enum ocf_code check_file(const struct vm *vm, const struct records *r, const char *libvirts)
{
	if (!r->text)
		return ocf_fail(
		    r->why.code == -ENOENT ? OCF_ERR_INSTALLED : OCF_ERR_GENERIC,
		    "can't read %s: %s; save the domain's XML there (%s), and make sure "
		    "that the VM is colocated with the promoted mirror and ordered after "
		    "it",
		    vm->config, r->why.text,
		    VT_SHELL("virsh", "dumpxml", VT_DOMAIN_HERE(vm->domain), "--inactive"));
	if (r->doubt.code != 0 && !is_known(vm, r->xml, libvirts))
		return ocf_fail(OCF_ERR_CONFIGURED,
				"domain %s is not started: %s on the host where the directory is "
				"mounted, check what the file contains, then: pcs resource cleanup "
				"%s",
				vm->domain, r->doubt.text, vm->run->instance);
	return OCF_SUCCESS;
}

static void keep_aside(const struct vm *vm, const struct records *r, const char *libvirts)
{
	int rc = records_keep_aside(r, libvirts);
	vm_log_to_both(vm, "warning",
		       "libvirt's definition of domain %s was changed on this host, but the VM is "
		       "started from %s; libvirt's %s kept as %s" RECORDS_ASIDE "%s%s",
		       vm->domain, vm->config, rc == 0 ? "is" : "can't be", vm->config,
		       rc == 0 ? "" : ": ", rc == 0 ? "" : strerror(-rc));
}

static void log_images(const struct vm *vm, const struct inventory_want *wants)
{
	for (const struct inventory_want *want = wants; want; want = want->next)
		if (want->given_up[0])
			vm_log_to_both(vm, "notice",
				       "disk %s of domain %s is %s, as its definition says now; "
				       "what "
				       "the VM wrote to %s is not used any more",
				       want->target, vm->domain, want->image, want->given_up);
		else if (strcmp(want->image, want->path) != 0)
			vm_log_to_both(vm, "warning",
				       "disk %s of domain %s is %s, which has newer data than %s, "
				       "although its definition does not name it",
				       want->target, vm->domain, want->image, want->path);
}

static char *choose_images(const struct vm *vm, struct records *r, const char *xml,
			   enum ocf_code *code)
{
	struct vt_fail fail = {.code = 0};
	if (!vm->directory[0])
		return g_strdup(xml);
	guard_doing(vm->note, "looking at the images in %s", vm->directory);
	char *chosen = records_choose(r, xml, RECORDS_START, &fail);
	if (chosen)
		log_images(vm, r->wants);
	else
		*code = vm_refuse(vm, r, &fail);
	return chosen;
}

char *vm_choose_definition(struct vm *vm, struct records *r, virDomainPtr known,
			   enum ocf_code *code)
{
	g_autofree char *libvirts = NULL;
	if (known && virDomainIsPersistent(known) == 1)
		libvirts = virDomainGetXMLDesc(known, VM_INACTIVE);
	enum ocf_code refused = check_file(vm, r, libvirts);
	if (refused == OCF_SUCCESS)
		refused = vm_refuse_older(vm, r);
	if (refused != OCF_SUCCESS) {
		*code = refused;
		return NULL;
	}
	enum records_edit edit = RECORDS_UNEDITED;
	if (vm->directory[0])
		edit = records_edit_of(r, libvirts);
	if (edit == RECORDS_EDITED)
		ocf_log(vm->run, "notice",
			"domain %s is started with libvirt's own definition, which was changed "
			"after %s was saved",
			vm->domain, vm->config);
	char *xml = choose_images(vm, r, edit == RECORDS_EDITED ? libvirts : r->xml, code);
	if (xml && libvirts && edit == RECORDS_EDITED_ASIDE)
		keep_aside(vm, r, libvirts);
	return xml;
}
