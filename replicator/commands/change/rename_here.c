// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One host's parts of `vmtwin rename`. Each can be repeated, because the file that has the old name
 * goes last: first the VM's definition, and then the unit's file.
 */
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <unistd.h>

#include "base/conf/unitfile.h"
#include "base/marks/outcome.h"
#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "commands/change/references.h"
#include "commands/run/disks/definition.h"
#include "vm/inventory/edits.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "vm/running/tending.h"
#include "vm/unit/apparmor.h"
#include "vm/unit/dirs.h"

#define LOCK_MS 30000

struct part {
	struct job job; /* its unit and its conf have the old names */
	const char *new_unit, *name;
	struct vt_unitconf renamed; /* that conf with the VM's new name */
};

/* ---- libvirt --------------------------------------------------------------------------------- */

/* Returns this libvirt's VM by either name, or NULL. The caller frees it. */
static virDomainPtr find_vm(const struct part *p)
{
	struct vt_fail ignored;
	virDomainPtr dom = vm_domain_of_unit(p->job.conn, &p->job.conf, &ignored);
	if (dom)
		return dom;
	return vm_domain_of_unit(p->job.conn, &p->renamed, &ignored);
}

static bool libvirt_has_new_name(const struct part *p)
{
	virDomainPtr dom = virDomainLookupByName(p->job.conn, p->name);
	if (dom)
		virDomainFree(dom);
	return dom != NULL;
}

static int rename_in_libvirt(const struct part *p, struct vt_fail *fail)
{
	virDomainPtr dom = find_vm(p);
	if (!dom)
		return 0;
	int rc = 0;
	if (strcmp(virDomainGetName(dom), p->name) != 0 && virDomainRename(dom, p->name, 0) < 0)
		rc = vt_fail(fail, -EIO, "libvirt does not rename the VM: %s",
			     virGetLastErrorMessage());
	virDomainFree(dom);
	return rc;
}

/* ---- the step "check" ------------------------------------------------------------------------ */

static int check(struct part *p, struct vt_fail *fail)
{
	if (libvirt_has_new_name(p))
		return vt_fail(fail, -EEXIST, "libvirt has another VM %s", p->name);
	if (strcmp(p->new_unit, p->job.unit) != 0 &&
	    access(VT_UNIT_FILE(VT_UNIT_DIR, p->new_unit), F_OK) == 0)
		return vt_fail(fail, -EEXIST, "there is a unit %s already", p->new_unit);
	const char *definition = VT_WORD("%s/data/%s.xml", p->job.conf.store, p->name);
	if (access(definition, F_OK) == 0)
		return vt_fail(fail, -EEXIST, "%s has a file %s.xml; move that away",
			       p->job.conf.directory, p->name);
	virDomainPtr dom = find_vm(p);
	bool has_memory = dom && virDomainHasManagedSaveImage(dom, 0) == 1;
	if (dom)
		virDomainFree(dom);
	if (has_memory)
		return vt_fail(fail, -EBUSY, "libvirt has saved its memory; first run `%s`",
			       VT_SHELL("vmtwin", "start", p->job.unit));
	return 0;
}

/* ---- the step "vm", on the primary ----------------------------------------------------------- */

static int save_renamed(struct part *p, struct vt_fail *fail)
{
	const char *directory = p->job.conf.directory;
	RECORDS_AUTO struct records *r = definition_lock(&p->job, fail);
	if (!r)
		return fail->code;
	virDomainPtr dom = vm_domain_of_unit(p->job.conn, &p->renamed, fail);
	if (!dom)
		return fail->code;
	g_autofree char *xml =
	    virDomainGetXMLDesc(dom, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	virDomainFree(dom);
	g_free(r->definition);
	r->definition = g_strdup_printf("%s/%s.xml", directory, p->name);
	int rc = -EIO;
	if (xml)
		rc = records_write(r, xml, xml);
	if (rc >= 0)
		rc = dir_unlink(directory, VT_WORD("%s.xml", p->job.conf.domain));
	if (rc < 0)
		return vt_fail(fail, rc, "cannot save %s: %s", r->definition, strerror(-rc));
	return 0;
}

static int rename_vm(struct part *p, struct vt_fail *fail)
{
	const struct vt_unitconf *conf = &p->job.conf;
	if (access(VT_WORD("%s/%s.xml", conf->directory, conf->domain), F_OK) != 0) {
		if (access(VT_WORD("%s/%s.xml", conf->directory, p->name), F_OK) == 0)
			return 0;
		return vt_fail(fail, -ENOENT, "%s has no definition of the VM", conf->directory);
	}
	vm_tending_lock(conf->name, LOCK_MS); /* until this process ends */
	if ((!libvirt_has_new_name(p) && definition_give_to_libvirt(&p->job, fail) < 0) ||
	    rename_in_libvirt(p, fail) < 0)
		return fail->code;
	return save_renamed(p, fail);
}

/* ---- the step "unit" ------------------------------------------------------------------------- */

/* A file may have left the store to its default, which has the unit's name. */
static int write_domain(const struct part *p, struct vt_fail *fail)
{
	const struct vt_unitconf *conf = &p->job.conf;
	g_autofree char *changes = g_strdup_printf("domain=%s\nstore=%s\n", p->name, conf->store);
	return vt_unitfile_set(VT_UNIT_DIR, conf->name, changes, fail);
}

/* A deleted unit's log is kept, and may have the new name. This one's then keeps the old one. */
static int move_unit(const struct part *p, struct vt_fail *fail)
{
	const struct vt_unitconf *conf = &p->job.conf;
	struct vt_fail note;
	if (apparmor_allow(p->new_unit, conf->directory, &note) < 0 ||
	    apparmor_allow(conf->name, NULL, &note) < 0)
		job_print(&p->job, "note: %s", note.text);
	vt_outcome_rename(conf->name, p->new_unit);
	dir_move(VT_UNIT_LOG(conf->name), VT_UNIT_LOG(p->new_unit), false);
	const char *file = VT_UNIT_FILE(VT_UNIT_DIR, conf->name);
	int rc = dir_move(file, VT_UNIT_FILE(VT_UNIT_DIR, p->new_unit), false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s: %s", file, strerror(-rc));
	vt_unit_log_add(VT_UNIT_LOG(p->new_unit), VT_WORD("the unit was called %s", conf->name));
	return 0;
}

static int rename_unit(struct part *p, struct vt_fail *fail)
{
	if (job_has_mirror(&p->job, p->job.unit, &(bool){false}))
		return vt_fail(fail, -EBUSY, "the cluster still has it");
	if (rename_in_libvirt(p, fail) < 0)
		return fail->code;
	records_note_unedited(p->name, records_libvirt_sum(p->name));
	if (references_follow(&p->job.conf, p->new_unit, fail) < 0 || write_domain(p, fail) < 0)
		return fail->code;
	if (strcmp(p->new_unit, p->job.unit) == 0)
		return 0;
	return move_unit(p, fail);
}

/* ---- the command ----------------------------------------------------------------------------- */

static int take_step(struct part *p, const char *step, struct vt_fail *fail)
{
	struct job *job = &p->job;
	int rc = vt_unitconf_load(&job->conf, VT_UNIT_DIR, job->unit, fail);
	if (rc == -ENOENT && strcmp(step, "unit") == 0)
		return 0; /* an earlier run has done it */
	if (rc < 0)
		return rc;
	p->renamed = job->conf;
	g_strlcpy(p->renamed.domain, p->name, sizeof p->renamed.domain);
	job->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!job->conn)
		return vt_fail(fail, -EIO, "libvirt does not answer: %s", virGetLastErrorMessage());
	if (strcmp(step, "vm") == 0)
		return rename_vm(p, fail);
	if (strcmp(step, "unit") == 0)
		return rename_unit(p, fail);
	return check(p, fail);
}

enum exit_code rename_here_command(const struct vt_call *call)
{
	struct vt_fail fail = {};
	struct part p = {.job = {.cmd = call->cmd, .subject = call->unit, .unit = call->unit},
			 .new_unit = call->argument[2],
			 .name = call->argument[3]};
	if (!job_is_relayed() || !vt_unit_name_ok(p.new_unit) || strchr(p.name, '/'))
		return vt_error(EX_BAD_USAGE, "this is a part of `vmtwin rename`");
	enum exit_code code = job_begin(&p.job);
	p.job.changed = strcmp(call->argument[0], "check") != 0;
	if (code == EX_DONE && take_step(&p, call->argument[0], &fail) < 0)
		code = job_fail(&p.job, "on %s: %s", p.job.self, fail.text);
	return job_end(&p.job, code);
}

const char rename_here_help[] =
    "vmtwin rename runs this: rename-here check|vm|unit UNIT NEW_UNIT NAME\n";
