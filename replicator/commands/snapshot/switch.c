// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the unit's records in step with a running VM whose images a command changes. */
#include <errno.h>
#include <libvirt/virterror.h>
#include <signal.h>
#include <unistd.h>

#include "commands/snapshot/snapshot.h"
#include "vm/disks/disks.h"
#include "vm/inventory/next_start.h"
#include "vm/running/quiesce.h"

#define LOCK_MS 30000 /* the agent holds the lock for a moment */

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

struct records *snapshot_look(struct disks *d, struct vt_fail *fail)
{
	RECORDS_AUTO struct records *r =
	    records_of_unit(&d->job.conf, d->job.conf.directory, d->job.conn);
	if (records_lock(r, LOCK_MS, fail) < 0 || images_scan(r->images, fail) < 0)
		return NULL;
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
