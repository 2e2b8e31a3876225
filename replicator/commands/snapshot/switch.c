// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the unit's records in step with a VM whose images a command changes. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <signal.h>
#include <unistd.h>

#include "commands/run/disks/definition.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/disks.h"
#include "vm/inventory/edits.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"
#include "vm/running/quiesce.h"
#include "vm/running/tending.h"

#define LOCK_MS 30000 /* the agent holds the lock for a moment */

/* ---- a VM that is off ------------------------------------------------------------------------ */

static int check_off(struct job *job, struct vt_fail *fail)
{
	if (!job_refresh(job))
		return vt_fail(fail, -EIO, "%s", job->no_crm.text);
	const struct pacemaker_resource *vm = vm_find(job->crm, job->unit, job->conf.domain);
	if (!vm || !vm->disabled || vm->node[0])
		return vt_fail(fail, -EBUSY,
			       "the VM is neither running nor stopped; wait until it runs, or run "
			       "`%s`",
			       VT_SHELL("vmtwin", "stop", job->unit));
	if (qemu_proc_find(job->conf.domain) > 0)
		return vt_fail(fail, -EBUSY,
			       "the VM was started past the cluster; run `%s`, and then this "
			       "command "
			       "again",
			       VT_SHELL("vmtwin", "start", job->unit));
	return 0;
}

/* Returns the definition that this host's libvirt has, or NULL. The caller frees it. */
static char *libvirts_definition(const struct job *job, bool *has_memory)
{
	virDomainPtr dom = virDomainLookupByName(job->conn, job->conf.domain);
	if (!dom)
		return NULL;
	char *xml = virDomainGetXMLDesc(dom, SNAPSHOT_DEFINITION_FLAGS);
	if (has_memory)
		*has_memory = virDomainHasManagedSaveImage(dom, 0) == 1;
	virDomainFree(dom);
	return xml;
}

static void follow_end(struct disks *d, struct records *r, const char *xml)
{
	def_free(&d->live);
	def_free(&d->defined);
	d->live = def_read(xml);
	d->defined = def_read(xml);
	records_follow_end(r, &d->defined);
}

static int look_while_off(struct disks *d, struct records *r, struct vt_fail *fail)
{
	struct vt_fail why = {};
	bool has_memory = false;
	const struct inventory_disk *outside = inventory_outside(r->inventory);
	if (check_off(&d->job, fail) < 0 || records_check_definition(r, fail) < 0)
		return fail->code;
	g_autofree char *libvirts = libvirts_definition(&d->job, &has_memory);
	if (has_memory)
		return vt_fail(fail, -EBUSY,
			       "libvirt has saved the guest's memory, which fits only its present "
			       "images; first run `%s`",
			       VT_SHELL("vmtwin", "start", d->job.unit));
	if (outside && !records_ran_here(r))
		return vt_fail(fail, -EXDEV, "the newest data of disk %s is only on %s, in %s",
			       outside->target, r->inventory->host, outside->outside);
	g_autofree char *xml = records_choose(r, records_truth(r, libvirts), RECORDS_START, &why);
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.valid)
		return vt_fail(fail, -EINVAL, "the VM would not be started: %s",
			       xml ? "its definition is damaged" : why.text);
	follow_end(d, r, xml);
	return 0;
}

/* The unit gets the definition first: in libvirt alone it would count as a person's edit. */
static int save_while_off(struct disks *d, struct records *r, struct vt_fail *fail)
{
	g_autofree char *libvirts = libvirts_definition(&d->job, NULL);
	g_autofree char *xml = vm_disks_format_xml(d->defined.doc);
	int rc = xml ? 0 : -ENOMEM;
	if (rc == 0)
		rc = definition_keep_aside(&d->job, r, libvirts);
	if (rc == 0) {
		follow_end(d, r, xml);
		rc = records_write(r, xml, libvirts);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write the VM's records in %s: %s",
			       d->job.conf.directory, strerror(-rc));
	return records_define(r, d->job.conn, fail);
}

/* ---- a VM that runs -------------------------------------------------------------------------- */

/* Reads d->live and d->defined again. Returns the latter's XML, or NULL with fail. */
static char *follow(struct disks *d, struct records *r, struct vt_fail *fail)
{
	def_free(&d->live);
	def_free(&d->defined);
	d->live = def_query(d->dom, VIR_DOMAIN_XML_SECURE);
	g_autofree char *xml = virDomainGetXMLDesc(d->dom, SNAPSHOT_DEFINITION_FLAGS);
	d->defined = def_read(xml);
	if (!d->live.live || !d->defined.valid) {
		vt_fail(fail, -EIO, "the VM has ended, or libvirt does not return its definition");
		return NULL;
	}
	records_follow(r, (struct records_report){.live = &d->live, .defined = &d->defined});
	return g_steal_pointer(&xml);
}

/* libvirt follows a switch of images only in some definitions. */
static char *follow_and_correct(struct disks *d, struct records *r, struct vt_fail *fail)
{
	struct vt_fail ignored;
	g_autofree char *xml = follow(d, r, fail);
	if (!xml)
		return NULL;
	g_autofree char *right = records_choose(r, xml, RECORDS_RESTART_AHEAD, &ignored);
	if (!right || strcmp(right, xml) == 0)
		return g_steal_pointer(&xml);
	virDomainPtr dom = virDomainDefineXML(d->job.conn, right);
	if (!dom) {
		vt_fail(fail, -EIO, "libvirt does not accept the new definition: %s",
			virGetLastErrorMessage());
		return NULL;
	}
	virDomainFree(dom);
	return follow(d, r, fail);
}

/* ---- either ---------------------------------------------------------------------------------- */

struct records *snapshot_look(struct disks *d, struct vt_fail *fail)
{
	/* A start that is under way ends first, and one that is ordered later waits a moment. */
	if (!d->dom && d->tending <= 0)
		d->tending = vm_tending_lock(d->job.unit, LOCK_MS);
	RECORDS_AUTO struct records *r = definition_lock(&d->job, fail);
	if (!r || images_scan(r->images, fail) < 0)
		return NULL;
	if (!d->dom && look_while_off(d, r, fail) < 0)
		return NULL;
	if (!d->dom)
		return g_steal_pointer(&r);
	g_autofree char *xml = follow(d, r, fail);
	if (!xml)
		return NULL;
	return g_steal_pointer(&r);
}

int snapshot_save(struct disks *d, struct records *r, struct vt_fail *fail)
{
	records_forget_images(r);
	if (images_scan(r->images, fail) < 0)
		return fail->code;
	if (!d->dom)
		return save_while_off(d, r, fail);
	g_autofree char *xml = follow_and_correct(d, r, fail);
	if (!xml)
		return fail->code;
	int rc = records_write(r, xml, xml);
	if (rc < 0)
		return vt_fail(fail, rc,
			       "cannot save the VM's images in %s: %s; see `vmtwin status`",
			       d->job.conf.directory, strerror(-rc));
	return 0;
}

int snapshot_switch_images(struct disks *d, struct records *r,
			   int (*change)(struct disks *d, void *ctx, struct vt_fail *fail),
			   void *ctx, struct vt_fail *fail)
{
	struct vt_fail later;
	sigset_t all, before;
	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, &before);
	int handle = vm_suspend(d->job.conf.name, d->dom, fail);
	int rc = handle;
	if (handle >= 0) {
		rc = 0;
		if (change)
			rc = change(d, ctx, fail);
		/* A change that has failed may have been made all the same. */
		int saved = snapshot_save(d, r, rc == 0 ? fail : &later);
		if (rc == 0)
			rc = saved;
		if (saved == 0)
			vm_suspend_end(handle, d->job.conf.name, d->dom);
		else
			close(handle); /* the agent resumes the guest once it has saved */
	}
	sigprocmask(SIG_SETMASK, &before, NULL);
	return rc;
}
