// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/run/disks.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/version.h"
#include "vm/domain/disks.h"
#include "vm/domain/volume.h"

static void quiet(void *data, virErrorPtr error)
{
	(void)data;
	(void)error; /* told by the caller */
}

int disks_fail(const struct disks *d, const char *doing)
{
	return job_fail(&d->job, "libvirt does not %s: %s", doing, virGetLastErrorMessage());
}

static bool read_xml(const struct disks *d, unsigned flags, struct def_vm *def)
{
	def_free(def);
	*def = def_ask(d->dom, flags | VIR_DOMAIN_XML_SECURE);
	return def->valid;
}

int disks_look(struct disks *d)
{
	bool read = read_xml(d, 0, &d->live) && read_xml(d, VIR_DOMAIN_XML_INACTIVE, &d->defined);
	return read ? EX_DONE : disks_fail(d, "return the VM's definition");
}

struct vt_walk disks_walk(const struct disks *d, const struct def_vm *def)
{
	return vt_layers_of(def, vt_volume_walk(d->conn, d->conf.directory, d->conf.directory));
}

int disks_define(struct disks *d)
{
	char *xml = vm_disks_print(d->defined.doc);
	virDomainPtr dom = xml ? virDomainDefineXML(d->conn, xml) : NULL;
	free(xml);
	if (!dom)
		return disks_fail(d, "accept the new definition");
	virDomainFree(dom);
	return EX_DONE;
}

int disks_new_path(const struct disks *d, const char *name, char path[VT_PATH_MAX])
{
	const char *dot = strrchr(name, '.');
	int stem = (int)(dot && dot != name ? (size_t)(dot - name) : strlen(name));
	char number[16] = "";
	struct stat st;
	for (unsigned i = 2;; i++) {
		int len = snprintf(path, VT_PATH_MAX, "%s/%.*s%s%s", d->conf.directory, stem, name,
				   number, name + stem);
		int error = len >= VT_PATH_MAX ? ENAMETOOLONG : lstat(path, &st) < 0 ? errno : 0;
		if (error)
			return error == ENOENT ? EX_DONE
					       : job_fail(&d->job, "%s: %s", path, strerror(error));
		snprintf(number, sizeof number, "-%u", i);
	}
}

static int change_here(struct disks *d, int (*change)(struct disks *d))
{
	virSetErrorFunc(NULL, quiet);
	d->conn = virConnectOpen(LIBVIRT_URI);
	d->dom = d->conn ? virDomainLookupByName(d->conn, d->conf.domain) : NULL;
	int code = d->dom ? job_lock(&d->job, d->conf.name) : disks_fail(d, "find the VM");
	if (code == EX_DONE)
		code = job_claim(&d->job, d->conf.name);
	if (code == EX_DONE && virDomainIsActive(d->dom) != 1)
		code = job_fail(&d->job, "the VM does not run now; see `vmtwin status`");
	if (code == EX_DONE)
		code = disks_look(d);
	if (code == EX_DONE)
		code = change(d);
	def_free(&d->live);
	def_free(&d->defined);
	if (d->dom)
		virDomainFree(d->dom);
	if (d->conn)
		virConnectClose(d->conn);
	return code;
}

/* A change of a VM that is off would be on one host only, until it is started there. */
static int change_at_vm(struct disks *d, int (*change)(struct disks *d))
{
	struct job *job = &d->job;
	const struct pacemaker_resource *vm;
	int code = job_find_vm(job, job->subject, &d->conf, &vm);
	if (code != EX_DONE)
		return code;
	if (d->conf.drbd)
		return job_fail(job,
				"it is on DRBD, where a VM has one disk; see " VT_GUIDE "DRBD.md");
	if (!vm->node[0])
		return job_fail(job, "the VM must run for this; run `vmtwin start %s`",
				job->subject);
	if (job_is_asked() || strcmp(vm->node, job->self) == 0)
		return change_here(d, change);
	return job_relay(job, vm->node, ARGV(job->cmd->name, "--", job->subject, d->argument));
}

int disks_run(const struct vt_call *call, struct disks d, int (*change)(struct disks *d))
{
	d.job = (struct job){.cmd = call->cmd, .subject = call->unit};
	int code = job_begin(&d.job);
	return job_end(&d.job, code == EX_DONE ? change_at_vm(&d, change) : code);
}
