// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/run/disks/definition.h"

#include <errno.h>

#include "vm/inventory/edits.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"
#include "vm/running/tending.h"

#define LOCK_MS 30000
#define DEFINITION (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)

struct records *definition_lock(const struct job *job, struct vt_fail *fail)
{
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	if (records_lock(r, LOCK_MS, fail) < 0)
		return NULL;
	return g_steal_pointer(&r);
}

int definition_keep_aside(const struct job *job, const struct records *r, const char *libvirts)
{
	if (records_edit_of(r, libvirts) != RECORDS_EDITED_ASIDE)
		return 0;
	job_print(job,
		  "libvirt on %s had an edit that the unit does not have; it is kept as "
		  "%s" RECORDS_ASIDE,
		  job->self, r->definition);
	return records_keep_aside(r, libvirts);
}

/* An edit that libvirt has already is taken over or kept, as a start would do. */
int definition_give_to_libvirt(const struct job *job, struct vt_fail *fail)
{
	g_autofree char *libvirts = NULL;
	RECORDS_AUTO struct records *r = definition_lock(job, fail);
	if (!r)
		return fail->code;
	virDomainPtr dom = vm_domain_of_unit(job->conn, &job->conf, fail);
	if (!dom && fail->code != -ENOENT)
		return fail->code;
	if (dom) {
		libvirts = virDomainGetXMLDesc(dom, DEFINITION);
		virDomainFree(dom);
	}
	int rc = records_settle(r, libvirts, RECORDS_START);
	if (rc >= 0)
		rc = definition_keep_aside(job, r, libvirts);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot save %s: %s", r->definition, strerror(-rc));
	return records_define(r, job->conn, fail);
}

enum exit_code definition_open(struct disks *d)
{
	struct vt_fail fail = {};
	struct job *job = &d->job;
	d->tending = vm_tending_lock(job->unit, LOCK_MS);
	if (d->tending < 0)
		return job_fail(job, "the VM is just being started; try again when it runs");
	bool is_off = !d->dom && qemu_proc_find(job->conf.domain) <= 0;
	if (is_off && definition_give_to_libvirt(job, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	if (!d->dom)
		d->dom = vm_domain_of_unit(job->conn, &job->conf, &fail);
	if (!d->dom)
		return job_fail(job, "%s", fail.text);
	records_note_unedited(job->conf.domain, RECORDS_ANY_SUM);
	return disks_refresh(d);
}

/* The images are looked at before libvirt is asked (records_follow()). */
static int save(struct disks *d, struct records *r, struct vt_fail *fail)
{
	if (images_scan(r->images, fail) < 0)
		return fail->code;
	DEF_AUTO struct def_vm live = def_query(d->dom, VIR_DOMAIN_XML_SECURE);
	g_autofree char *xml = virDomainGetXMLDesc(d->dom, DEFINITION);
	DEF_AUTO struct def_vm defined = def_read(xml);
	if (!live.valid || !defined.valid)
		return vt_fail(fail, -EIO, "libvirt does not return the VM's definition");
	int rc;
	if (live.live) {
		records_follow(r, (struct records_report){.live = &live, .defined = &defined});
		rc = records_write(r, xml, xml);
	} else {
		rc = records_settle(r, xml, RECORDS_START);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot save %s: %s", r->definition, strerror(-rc));
	return 0;
}

enum exit_code definition_save(struct disks *d)
{
	struct vt_fail fail = {};
	d->job.changed = d->job.awaits_status = true;
	RECORDS_AUTO struct records *r = definition_lock(&d->job, &fail);
	if (!r || save(d, r, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	return disks_refresh(d);
}

unsigned definition_now_and_later(const struct disks *d)
{
	if (d->live.valid)
		return VIR_DOMAIN_AFFECT_LIVE | VIR_DOMAIN_AFFECT_CONFIG;
	return VIR_DOMAIN_AFFECT_CONFIG;
}
