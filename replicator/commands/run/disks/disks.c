// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/run/disks/disks.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "vm/disks/disks.h"
#include "vm/disks/restoring.h"
#include "vm/disks/volume.h"
#include "vm/files/file.h"
#include "vm/running/domain.h"
#include "vm/unit/dirs.h"
#include "commands/job/gate.h"

#define SIZE_MAX_MIB (64ull << 20)

enum exit_code disks_read_size(struct disks *d, const char *text)
{
	uint64_t mib = 0;
	if (!vt_size_parse(text, 0, &mib) || mib == 0 || mib > SIZE_MAX_MIB)
		return vt_error(EX_BAD_USAGE,
				"'%s' is no size for a disk, which must be a whole number of MiB, "
				"from 1M to 64T. Give a number with M, G or T, as in 1100M, 1.5G "
				"or 2T",
				text);
	int unit = 0;
	while (unit < 2 && (mib >> 10 * unit) % 1024 == 0)
		unit++;
	snprintf(d->size, sizeof d->size, "%llu%c", (unsigned long long)mib >> 10 * unit,
		 "MGT"[unit]);
	d->size_mib = mib;
	return EX_DONE;
}

enum exit_code disks_fail(const struct disks *d, const char *doing)
{
	return job_fail(&d->job, "libvirt does not %s: %s", doing, virGetLastErrorMessage());
}

static bool read_xml(const struct disks *d, unsigned flags, struct def_vm *def)
{
	def_free(def);
	*def = def_query(d->dom, flags | VIR_DOMAIN_XML_SECURE);
	return def->valid;
}

enum exit_code disks_refresh(struct disks *d)
{
	bool read = read_xml(d, 0, &d->live) && read_xml(d, VIR_DOMAIN_XML_INACTIVE, &d->defined);
	if (!read)
		return disks_fail(d, "return the VM's definition");
	if (!d->live.live) {
		def_free(&d->live);
		d->live = def_read(NULL);
	}
	return EX_DONE;
}

struct vt_walk disks_walk(const struct disks *d, const struct def_vm *def)
{
	return vt_layers_of(def, vt_disks_with_volumes(d->job.conn, d->job.conf.directory,
						       d->job.conf.directory));
}

enum exit_code disks_define_as(struct disks *d, const char *xml)
{
	virDomainPtr dom = virDomainDefineXML(d->job.conn, xml);
	if (!dom)
		return disks_fail(d, "accept the new definition");
	virDomainFree(dom);
	return EX_DONE;
}

enum exit_code disks_define(struct disks *d)
{
	g_autofree char *xml = vm_disks_format_xml(d->defined.doc);
	return disks_define_as(d, xml);
}

static bool has_file(const struct disks *d, const struct def_vm *def, const char *path)
{
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (strcmp(l->path, path) == 0 || strcmp(l->name, path) == 0)
			return true;
	return false;
}

bool disks_uses(const struct disks *d, const char *path)
{
	return has_file(d, &d->live, path) || has_file(d, &d->defined, path);
}

enum exit_code disks_refuse_unknown(const struct disks *d, const struct def_vm *def)
{
	g_autoptr(GString) known = g_string_new("");
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		if (disk->lasting)
			g_string_append_printf(known, " %s", disk->target);
	return job_fail(&d->job, "it has no disk '%s' that it writes to; its disks are:%s",
			d->argument, known->str);
}

enum exit_code disks_new_path(const struct disks *d, const char *name, char path[VT_PATH_MAX])
{
	const char *dot = strrchr(name, '.');
	int stem = (int)(dot && dot != name ? (size_t)(dot - name) : strlen(name));
	char number[16] = "";
	struct stat st;
	for (unsigned i = 2;; i++) {
		int len = snprintf(path, VT_PATH_MAX, "%s/%.*s%s%s", d->job.conf.directory, stem,
				   name, number, name + stem);
		int error = 0;
		if (len >= VT_PATH_MAX)
			error = ENAMETOOLONG;
		else if (lstat(path, &st) < 0)
			error = errno;
		if (error == ENOENT)
			return EX_DONE;
		if (error)
			return job_fail(&d->job, "%s: %s", path, strerror(error));
		snprintf(number, sizeof number, "-%u", i);
	}
}

enum exit_code disks_set_aside(const struct disks *d, const char *path)
{
	const struct job *job = &d->job;
	char kept[VT_PATH_MAX];
	int rc = dir_make(VT_WORD("%s/" VM_UNUSED_DIR, job->conf.directory), 0755);
	if (rc == 0 &&
	    disks_new_path(d, VT_WORD(VM_UNUSED_DIR "/%s", vm_file_name(path)), kept) != EX_DONE)
		return EX_FAILED;
	if (rc == 0)
		rc = dir_move(path, kept, false);
	if (rc < 0)
		return job_fail(job, "cannot set %s aside: %s", path, strerror(-rc));
	job_print(job, "%s is set aside as %s; `%s` lists it until you delete it",
		  vm_file_name(path), kept, VT_SHELL("vmtwin", "leftovers", job->unit));
	return EX_DONE;
}

bool disks_is_set_aside(const struct disks *d, const char *path)
{
	return vt_path_inside(path, VT_WORD("%s/" VM_UNUSED_DIR, d->job.conf.directory));
}

enum exit_code disks_take_back(const struct disks *d, const char *kept, const char *folder,
			       char path[VT_PATH_MAX])
{
	if (disks_new_path(d, VT_WORD("%s%s", folder, vm_file_name(kept)), path) != EX_DONE)
		return EX_FAILED;
	int rc = dir_make(VT_WORD("%s/%s", d->job.conf.directory, folder), 0755);
	if (rc == 0)
		rc = dir_move(kept, path, false);
	if (rc < 0)
		return job_fail(&d->job, "cannot take %s back: %s", kept, strerror(-rc));
	job_print(&d->job, "%s is taken back as %s", kept, path);
	return EX_DONE;
}

static enum exit_code open_domain(struct disks *d)
{
	struct vt_fail fail = {};
	d->dom = vm_domain_of_unit(d->job.conn, &d->job.conf, &fail);
	if (!d->dom)
		return job_fail(&d->job, "%s", fail.text);
	if (virDomainIsActive(d->dom) != 1)
		return job_fail(&d->job, "the VM does not run now; see `vmtwin status`");
	return disks_refresh(d);
}

static enum exit_code change(void *ctx)
{
	struct disks *d = ctx;
	enum exit_code code = EX_DONE;
	if (d->job.vm.node[0])
		code = open_domain(d);
	if (code == EX_DONE)
		code = d->change(d);
	if (d->tending > 0)
		close(d->tending);
	def_free(&d->live);
	def_free(&d->defined);
	if (d->dom)
		virDomainFree(d->dom);
	return code;
}

enum exit_code disks_run(const struct vt_call *call, enum vt_job_kind kind, struct disks *d)
{
	return gate_run(&d->job, call,
			&(struct job_plan){kind, d->dry_run, .ask = d->ask, .steps = change,
					   .ctx = d});
}
