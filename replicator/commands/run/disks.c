// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/run/disks.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/paths.h"
#include "base/version.h"
#include "vm/disks/disks.h"
#include "vm/disks/restoring.h"
#include "vm/disks/volume.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"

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
	/* d->size is a whole number, because every release on the other host can parse that. */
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
	return EX_DONE;
}

struct vt_walk disks_walk(const struct disks *d, const struct def_vm *def)
{
	return vt_layers_of(def,
			    vt_disks_with_volumes(d->conn, d->conf.directory, d->conf.directory));
}

enum exit_code disks_define(struct disks *d)
{
	char *xml = vm_disks_format_xml(d->defined.doc);
	virDomainPtr dom = NULL;
	if (xml)
		dom = virDomainDefineXML(d->conn, xml);
	free(xml);
	if (!dom)
		return disks_fail(d, "accept the new definition");
	virDomainFree(dom);
	return EX_DONE;
}

enum exit_code disks_new_path(const struct disks *d, const char *name, char path[VT_PATH_MAX])
{
	const char *dot = strrchr(name, '.');
	int stem = (int)(dot && dot != name ? (size_t)(dot - name) : strlen(name));
	char number[16] = "";
	struct stat st;
	for (unsigned i = 2;; i++) {
		int len = snprintf(path, VT_PATH_MAX, "%s/%.*s%s%s", d->conf.directory, stem, name,
				   number, name + stem);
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

static enum exit_code change_here(struct disks *d, enum exit_code (*change)(struct disks *d))
{
	struct vt_fail fail = {0};
	d->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	d->dom = vm_domain_of_unit(d->conn, &d->conf, &fail);
	enum exit_code code;
	if (d->dom)
		code = job_lock(&d->job, d->conf.name);
	else
		code = job_fail(&d->job, "%s", fail.text);
	if (code == EX_DONE)
		code = job_claim(&d->job, d->conf.name);
	if (code == EX_DONE && virDomainIsActive(d->dom) != 1)
		code = job_fail(&d->job, "the VM does not run now; see `vmtwin status`");
	if (code == EX_DONE)
		code = disks_refresh(d);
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

static enum exit_code change_files_here(struct disks *d, enum exit_code (*change)(struct disks *d))
{
	struct job *job = &d->job;
	if (job_lock(job, d->conf.name) != EX_DONE || job_claim(job, d->conf.name) != EX_DONE)
		return EX_FAILED;
	const char *unfinished = vm_unfinished_job(d->conf.directory);
	if (unfinished)
		return job_fail(job, "its %s is half done; to finish it, run `%s`", unfinished,
				VT_SHELL("vmtwin", unfinished, d->conf.name));
	return change(d);
}

static enum exit_code relay(struct disks *d, const char *host)
{
	const char *words[7] = {d->job.cmd->name}, **next = words + 1;
	if (d->option)
		*next++ = d->option;
	*next++ = "--";
	*next++ = d->job.subject;
	if (d->argument)
		*next++ = d->argument;
	if (d->size[0])
		*next++ = d->size;
	return job_relay(&d->job, host, words);
}

/*
 * A change to the definition of a VM that is off would be on one host only, until it starts there.
 */
static enum exit_code change_at_vm(struct disks *d, enum exit_code (*change)(struct disks *d))
{
	char host[VT_HOST_NAME_MAX + 1];
	struct job *job = &d->job;
	const struct pacemaker_resource *vm;
	enum exit_code code = job_find_vm(job, job->subject, &d->conf, &vm);
	if (code != EX_DONE)
		return code;
	if (d->conf.drbd)
		return job_fail(job,
				"it is on DRBD, where a VM has one disk; see " VT_GUIDE "DRBD.md");
	bool runs = vm->node[0] != '\0';
	if (!runs && !d->also_when_off)
		return job_fail(job, "the VM must run for this; run `vmtwin start %s`",
				job->subject);
	snprintf(host, sizeof host, "%s", vm->node);
	if (!runs && job_find_primary(job, host) != EX_DONE)
		return EX_FAILED;
	if (!job_is_relayed() && strcmp(host, job->self) != 0)
		return relay(d, host);
	if (runs)
		return change_here(d, change);
	return change_files_here(d, change);
}

enum exit_code disks_run(const struct vt_call *call, struct disks d,
			 enum exit_code (*change)(struct disks *d))
{
	d.job = (struct job){.cmd = call->cmd, .subject = call->unit};
	enum exit_code code = job_begin(&d.job);
	if (code == EX_DONE)
		code = change_at_vm(&d, change);
	return job_end(&d.job, code);
}
