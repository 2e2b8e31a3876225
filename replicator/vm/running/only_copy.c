// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/only_copy.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/process/spawn.h"
#include "base/text/advice.h"
#include "base/text/domain.h"
#include "vm/files/auto.h"
#include "vm/files/file.h"
#include "vm/running/qemu_proc.h"
#include "vm/disks/spare.h"
#include "vm/disks/volume.h"

#define COMPARE_MS 2000 /* a file that takes longer counts as different */
#define PROC_PATH 64

/*
 * Returns true if QEMU has open the very file that the layer's path names now, or if that cannot be
 * seen. `deleted` gets the path of QEMU's descriptor for an earlier file of that name, or "". A
 * unit's mount shows the store's inode numbers; it is not accessed, because it may hang.
 */
static bool is_open(pid_t qemu, const struct vt_layer *l, char deleted[PROC_PATH])
{
	struct stat named;
	struct statx held;
	bool exists = stat(l->now, &named) == 0, seen = false,
	     found = exists && !S_ISREG(named.st_mode);
	deleted[0] = '\0';
	VT_DIR_EACH (e, VT_WORD("/proc/%d/fd", (int)qemu)) {
		if (found)
			break;
		char link[VT_PATH_MAX + 16] = "";
		if (readlinkat(e.dir, e.name, link, sizeof link - 1) < 0 || link[0] != '/')
			continue;
		seen = true;
		if (strcmp(link, VT_WORD("%s (deleted)", l->path)) == 0)
			snprintf(deleted, PROC_PATH, "/proc/%d/fd/%.16s", (int)qemu, e.name);
		found =
		    strcmp(link, l->path) == 0 ||
		    (exists &&
		     statx(e.dir, e.name, AT_STATX_DONT_SYNC, STATX_INO | STATX_TYPE, &held) == 0 &&
		     S_ISREG(held.stx_mode) && held.stx_ino == named.st_ino);
	}
	return found || !seen;
}

static bool is_copy(const char *deleted, const char *file)
{
	return deleted[0] && vt_run_to(ARGV("/usr/bin/cmp", "--silent", deleted, file), COMPARE_MS,
				       VT_INHERIT, VT_INHERIT) == 0;
}

/* A base does not change, so a copy of it is as good. */
static bool is_gone(pid_t qemu, const struct vt_layer *l)
{
	char deleted[PROC_PATH];
	if (!l->disk->written || l->disk->transient || l->copy || !l->path[0])
		return false;
	if (l->error)
		return l->error == ENOENT || l->error == ENOTDIR;
	return !is_open(qemu, l, deleted) && !(l->depth > 0 && is_copy(deleted, l->now));
}

static void advise(const struct def_vm *live, struct vt_disks where, const struct vt_layer *l,
		   struct vm_only_copy *out)
{
	char spare[VT_PATH_MAX];
	const char *name =
	    where.directory[0] ? VT_WORD("%s/%s", where.directory, vm_file_name(l->path)) : l->path;
	const char *format = l->disk->image.format;
	snprintf(spare, sizeof spare, "%.1000s", name);
	for (unsigned i = 2; access(vt_layers_locate(where, spare).now, F_OK) == 0; i++)
		snprintf(spare, sizeof spare, "%.1000s-%u", name, i);
	vt_message(out->text, sizeof out->text,
		   "disk %s of domain %s: %.400s was %s; QEMU may have the only copy, so do not "
		   "stop the VM before the disk is copied",
		   l->target, live->name, l->path,
		   l->error ? "deleted or renamed" : "replaced by another file");
	if (l->depth > 0)
		VT_SHELL_TO(out->command, sizeof out->command, "virsh", "blockpull",
			    vt_domain(live->uuid, live->name), l->target, "--wait");
	else
		VT_SHELL_TO(out->command, sizeof out->command, "virsh", "blockcopy",
			    vt_domain(live->uuid, live->name), l->target, "--dest", spare,
			    "--format", format[0] ? format : "raw", "--transient-job", "--wait",
			    "--pivot");
}

/* A start takes the spare copy of a missing one, but that has no change since the deletion. */
static bool nvram_is_gone(const struct def_vm *live, struct vt_disks where, pid_t qemu,
			  struct vm_only_copy *out)
{
	char deleted[PROC_PATH];
	const struct vt_layer l = vt_layers_locate(where, live->nvram.file);
	const char *spare = VT_WORD("%s/" VM_SPARE_DIR "/%s", where.at, vm_file_name(l.path));
	if (is_open(qemu, &l, deleted) || !deleted[0] || is_copy(deleted, l.error ? spare : l.now))
		return false;
	vt_message(out->text, sizeof out->text,
		   "NVRAM of domain %s: %.400s was deleted or replaced; only QEMU has its newest "
		   "variables, so do not stop the VM before they are copied",
		   live->name, l.path);
	VT_SHELL_TO(out->command, sizeof out->command, "cp", "--backup=numbered", deleted, l.path);
	return true;
}

bool vm_only_copy_of(const struct def_vm *live, struct vt_disks where, pid_t qemu,
		     struct vm_only_copy *out)
{
	struct vt_walk walk = vt_layers_of(live, where);
	*out = (struct vm_only_copy){.text = ""};
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (is_gone(qemu, l)) {
			advise(live, where, l, out);
			return true;
		}
	return live->nvram.file[0] && nvram_is_gone(live, where, qemu, out);
}

/* While QEMU starts, arrives or ends, it does not have all its files open. */
static bool is_settled(virDomainPtr dom)
{
	int state, reason;
	return virDomainGetState(dom, &state, &reason, 0) == 0 && state != VIR_DOMAIN_SHUTOFF &&
	       state != VIR_DOMAIN_SHUTDOWN &&
	       !(state == VIR_DOMAIN_PAUSED && (reason == VIR_DOMAIN_PAUSED_STARTING_UP ||
						reason == VIR_DOMAIN_PAUSED_MIGRATION));
}

bool vm_only_copy_query(virConnectPtr conn, const struct vt_unitconf *unit,
			struct vm_only_copy *out)
{
	const char *directory = unit->drbd ? "" : unit->directory;
	const struct vt_disks where =
	    vt_disks_with_volumes(conn, directory,
				  directory[0] ? VT_WORD("%s/data", unit->store) : "");
	g_autoptr(virDomain) dom = NULL;
	if (conn)
		dom = virDomainLookupByName(conn, unit->domain);
	bool found = dom != NULL;
	/*
	 * Check twice, because a block job may have ended between libvirt's answer and the check of
	 * QEMU's files.
	 */
	for (int attempt = 0; found && attempt < 2; attempt++) {
		DEF_AUTO struct def_vm live = def_query(dom, 0);
		pid_t qemu = 0;
		if (live.live && is_settled(dom))
			qemu = qemu_proc_find(unit->domain);
		found = live.live && vm_only_copy_of(&live, where, qemu, out);
	}
	if (!found)
		*out = (struct vm_only_copy){.text = ""};
	return found;
}

/* ---- an overlay that the definition has lost ------------------------------------------------- */

static bool starts_on(const struct def_vm *defined, struct vt_disks where, const char *path)
{
	struct vt_walk walk = vt_layers_of(defined, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->written && strcmp(l->path, path) == 0)
			return true;
	return false;
}

bool vm_overlay_is_given_up(virConnectPtr conn, const struct vt_unitconf *unit,
			    struct vm_only_copy *out)
{
	if (!conn || (unit->directory[0] && !unit->drbd))
		return false;
	virDomainPtr dom = virDomainLookupByName(conn, unit->domain);
	if (!dom)
		return false;
	/* In this order, a snapshot in between makes the definition the newer one. */
	DEF_AUTO struct def_vm live = def_query(dom, 0);
	DEF_AUTO struct def_vm defined = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	virDomainFree(dom);
	const struct vt_disks where = vt_disks_with_volumes(conn, "", "");
	struct vt_walk walk = vt_layers_of(&live, where);
	for (const struct vt_layer *l; live.live && (l = vt_layers_next(&walk));) {
		bool is_base = l->depth > 0 && l->disk->lasting && !l->copy && l->path[0];
		if (!is_base || !starts_on(&defined, where, l->path))
			continue;
		vt_message(out->text, sizeof out->text,
			   "disk %s of domain %s runs on an overlay, but its definition names the "
			   "older image %.400s, so the next start would lack what the guest has "
			   "written since",
			   l->target, unit->domain, l->path);
		VT_SHELL_TO(out->command, sizeof out->command, "virsh", "edit",
			    vt_domain(live.uuid, unit->domain));
		return true;
	}
	return false;
}
