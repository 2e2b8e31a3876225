// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/definition/choose.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/replace.h"
#include "base/conf/trust.h"
#include "base/os/domain_files.h"
#include "base/text/shell.h"
#include "ra/vm/definition/definition.h"
#include "vm/disks/disks.h"
#include "vm/files/file.h"
#include "vm/definition/portable.h"
#include "vm/disks/volume.h"
#include "ra/vm/start/refuse.h"

/* The suffix of the file that keeps a change in libvirt which was not used. */
#define LIBVIRTS ".libvirt"

static bool is_same_definition(const char *text, const char *xml)
{
	return vm_portable_same(text, strlen(text), xml);
}

/* ---- the unit's file ------------------------------------------------------------------------- */

/*
 * Accepts a file that other users could have written, if it equals libvirt's definition from the
 * last start here, which only root can write. The file's directory then becomes root's.
 */
static bool is_known(const struct vm *vm, const char *xml, const char *text)
{
	if (!xml || !is_same_definition(text, xml))
		return false;
	int at = vm_open_directory(vm->config);
	bool same = at >= 0 && vt_trust_take(at) == 0;
	if (at >= 0)
		close(at);
	return same;
}

/*
 * Returns the XML in the unit's file without vmtwin's comment, or NULL with *code set. known is
 * libvirt's XML, or NULL.
 */
static char *read_text(struct vm *vm, const char *known, struct vm_saved *saved,
		       enum ocf_code *code)
{
	guard_doing(vm->note, "reading %s", vm->config);
	struct vt_fail doubt, fail = {.code = 0};
	char *text = vm_read_file(vm->config, &doubt, &fail);
	if (text)
		vm_saved_parse(text, saved);
	if (text)
		text[saved->xml_len] = '\0';
	if (text && doubt.code != 0 && !is_known(vm, known, text)) {
		*code =
		    ocf_fail(OCF_ERR_CONFIGURED,
			     "domain %s is not started: %s on the host where the directory is "
			     "mounted, check what the file contains, then: pcs resource cleanup %s",
			     vm->domain, doubt.text, vm->run->instance);
		free(text);
		return NULL;
	}
	if (!text) {
		*code = ocf_fail(fail.code == -ENOENT ? OCF_ERR_INSTALLED : OCF_ERR_GENERIC,
				 "can't read %s: %s; save the domain's XML there (%s), and make "
				 "sure that the VM is colocated with the promoted mirror and "
				 "ordered after it",
				 vm->config, fail.text,
				 VT_SHELL("virsh", "dumpxml", VT_DOMAIN_HERE(vm->domain),
					  "--inactive"));
		return NULL;
	}
	return text;
}

/* Returns the file's modification time, or 0 if there is no such file. */
static struct timespec time_of(const char *path)
{
	struct stat st;
	if (stat(path, &st) == 0)
		return st.st_mtim;
	return (struct timespec){.tv_sec = 0};
}

/*
 * Returns true if the VM was started from exactly this text before. If such a text is put there
 * again, for example by configuration management, it is no decision about the snapshots made since
 * then.
 */
static bool is_put_back(const struct vm *vm, const char *text)
{
	char path[sizeof vm->config + sizeof VM_REPLACED];
	struct vt_fail doubt, fail;
	snprintf(path, sizeof path, "%s" VM_REPLACED, vm->config);
	char *old = vm_read_file(path, &doubt, &fail);
	bool same = old && strcmp(old, text) == 0;
	free(old);
	return same;
}

/* ---- libvirt's definition -------------------------------------------------------------------- */

static struct timespec time_of_libvirts(const struct vm *vm)
{
	char path[sizeof VT_DEFINED_DIR + sizeof vm->domain + 8];
	snprintf(path, sizeof path, VT_DEFINED_DIR "/%s.xml", vm->domain);
	return time_of(vm_is_local_qemu(vm) ? path : "");
}

static bool same_uuid(const char *a, const char *b)
{
	DEF_AUTO struct def_vm x = def_read(a);
	DEF_AUTO struct def_vm y = def_read(b);
	return x.valid && y.valid && strcmp(x.uuid, y.uuid) == 0;
}

enum choice {
	THE_FILE,
	THE_FILE_INSTEAD, /* of a change in libvirt */
	LIBVIRTS_OWN,
	UNCLEAR,
};

/*
 * A change in libvirt is meant for this start if the VM ran here last, or if it was made since the
 * cluster stopped the VM. It is used if what it changed was the unit's definition: an older one may
 * name older images, which nobody meant to go back to. The choice can be unclear only after a clean
 * stop, so it never keeps a host from taking over.
 */
static enum choice choose(const struct vm *vm, const struct vm_saved *saved, const char *text,
			  const char *xml)
{
	char host[VT_HOST_NAME_MAX + 1];
	vm_saved_host(host);
	bool here = strcmp(saved->host, host) == 0;
	bool was_here = here || strcmp(saved->former, host) == 0;
	uint64_t left = here ? saved->sum : saved->former_sum; /* libvirt's, when the VM was here */
	if (!xml || is_same_definition(text, xml) || (was_here && vm_saved_had_sum(xml, left)))
		return THE_FILE;
	/* The result is -1 also after a return to an older copy of the unit. */
	int images =
	    vm_disks_in_unit(xml, vt_disks_with_volumes(vm->conn, vm->directory, vm_files_at(vm)));
	if (!vm->directory[0] || (images <= 0 && !same_uuid(xml, text)))
		return THE_FILE; /* nothing is saved for this VM, or it is a namesake */
	bool since_stop = saved->off && vm_time_before(time_of(vm->config), time_of_libvirts(vm));
	bool meant = since_stop || vm_saved_is_older(saved, text, host, xml);
	if (meant && was_here && left == saved->sum && images >= 0)
		return LIBVIRTS_OWN;
	if (since_stop)
		return UNCLEAR;
	return was_here ? THE_FILE_INSTEAD : THE_FILE;
}

static void keep_libvirts(const struct vm *vm, const char *xml)
{
	char name[NAME_MAX + sizeof LIBVIRTS];
	snprintf(name, sizeof name, "%s" LIBVIRTS, vm_file_name(vm->config));
	int at = vm_open_directory(vm->config);
	int rc = at;
	if (at >= 0) {
		rc = vt_replace_file(at, name, xml, strlen(xml));
		close(at);
	}
	vm_log_to_both(vm, "warning",
		       "libvirt's definition of domain %s was changed on this host, but the VM is "
		       "started from %s; libvirt's %s kept as %s" LIBVIRTS "%s%s",
		       vm->domain, vm->config, rc == 0 ? "is" : "can't be", vm->config,
		       rc == 0 ? "" : ": ", rc == 0 ? "" : strerror(-rc));
}

static enum ocf_code refuse_unclear(const struct vm *vm)
{
	return ocf_fail(OCF_ERR_CONFIGURED,
			"libvirt's definition of domain %s was changed after the VM was stopped, "
			"but it was older than the unit's, or names an image that is not there. To "
			"use it, check its disks, then: %s. To give it up: %s. Then: pcs resource "
			"cleanup %s",
			vm->domain,
			VT_SHELL("virsh", "dumpxml", VT_DOMAIN_HERE(vm->domain), "--inactive",
				 "--security-info", VT_INTO, vm->config),
			VT_SHELL("touch", vm->config), vm->run->instance);
}

/* Returns text or xml, whichever the VM is started from, or NULL with *code set. */
static char *pick(struct vm *vm, struct vm_saved *saved, char *text, char *xml, enum ocf_code *code)
{
	enum choice choice = choose(vm, saved, text, xml);
	enum ocf_code refused = vm_refuse_older(vm, saved);
	if (refused == OCF_SUCCESS && choice == UNCLEAR)
		refused = refuse_unclear(vm);
	if (refused != OCF_SUCCESS) {
		*code = refused;
		return NULL;
	}
	if (choice == LIBVIRTS_OWN) {
		ocf_log(vm->run, "notice",
			"domain %s is started with libvirt's own definition, which was changed "
			"after %s was saved",
			vm->domain, vm->config);
		saved->entered = time_of_libvirts(vm);
		return xml;
	}
	if (choice == THE_FILE_INSTEAD)
		keep_libvirts(vm, xml);
	if (!saved->intact && !is_put_back(vm, text))
		saved->entered = time_of(vm->config);
	return text;
}

char *vm_choose_definition(struct vm *vm, virDomainPtr known, struct vm_saved *saved,
			   enum ocf_code *code)
{
	char *xml = NULL;
	if (known && virDomainIsPersistent(known) == 1)
		xml = virDomainGetXMLDesc(known, VM_INACTIVE);
	char *text = read_text(vm, xml, saved, code);
	/* An older release on the other host saves the XML as its libvirt prints it. */
	char *portable = NULL;
	if (text && saved->intact)
		portable = vm_portable(text);
	if (portable) {
		free(text);
		text = portable;
		saved->xml_len = strlen(text);
	}
	char *chosen = NULL;
	if (text)
		chosen = pick(vm, saved, text, xml, code);
	if (chosen != xml)
		free(xml);
	if (chosen != text)
		free(text);
	return chosen;
}
