// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin release: turns a unit back into an ordinary libvirt VM on this host. */
#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/domain_files.h"
#include "base/paths.h"
#include "commands/steps/adopt/adopt.h"
#include "base/text/shell.h"
#include "vm/unit/apparmor.h"
#include "commands/command.h"
#include "vm/unit/destroy.h"
#include "cluster/pacemaker/ask.h"
#include "base/os/clock.h"
#include "cluster/errand/ask.h"
#include "vm/disks/dirty.h"
#include "vm/files/file.h"
#include "vm/disks/volume.h"
#include "vm/inventory/edits.h"
#include "commands/job/copies.h"

#define DRY_RUN 1
#define REPAIR_MS (ERRAND_LIMIT_MS * 3 / 4) /* unprotect runs this command as an errand */

struct release {
	bool dry_run;
	bool changed; /* libvirt's definition is newer than the unit's */
};

/*
 * Unless the cluster answers with quorum, the VM may be running on the other host with newer data.
 */
static int check_answer(const struct destroy_job *j, const struct pacemaker_state *crm,
			struct vt_fail *fail)
{
	if (j->force || (crm && crm->coordinator && crm->quorate))
		return 0;
	return vt_fail(fail, -ENOTCONN,
		       "%s, so the VM may be running on the other host with newer data. %s; then "
		       "take the VM out of the cluster, and release it on the host that this "
		       "command names: vmtwin-config remove %s. If the cluster is gone for good, "
		       "and this host has the newest data, add --force; nothing was changed",
		       crm ? "the cluster has no quorum on this host"
			   : "Pacemaker does not answer on this host",
		       crm ? "See why: pcs quorum status" : "Start it: pcs cluster start",
		       j->conf.name);
}

/* While the cluster has the unit's resources, it would start the VM without its files. */
static int check_cluster(const struct destroy_job *j, struct vt_fail *fail)
{
	const char *unit = j->conf.name;
	char mirror[VT_UNIT_NAME_MAX + 16];
	struct vt_fail why = {};
	g_autofree struct pacemaker_state *crm = pacemaker_ask(PACEMAKER_JOB_TIMEOUT_MS, &why);
	if (why.code == PACEMAKER_LATE && !j->force)
		return vt_fail(fail, why.code, "%s; run this command again; nothing was changed",
			       why.text);
	int rc = check_answer(j, crm, fail);
	snprintf(mirror, sizeof mirror, "%s-mirror", unit);
	for (unsigned i = 0; crm && i < crm->resources && rc == 0; i++) {
		const char *id = crm->resource[i].id;
		if (strcmp(id, unit) == 0 || strcmp(id, mirror) == 0)
			rc = vt_fail(fail, -EBUSY,
				     "the cluster still has its resource %s; first take the VM out "
				     "of the cluster, which shuts it down: vmtwin-config remove "
				     "%s; nothing was changed",
				     id, unit);
	}
	return rc;
}

/*
 * Outside of the cluster, nothing would keep a mix of old and new files from starting. Only the
 * store is read: once the files have left it, a forced release was interrupted and must finish.
 */
static int check_finished(const struct destroy_job *j, struct vt_fail *fail)
{
	const char *unit = j->conf.name;
	struct vt_job job;
	if (!job_record_blocks_start(&job, unit, j->data) || j->force)
		return 0;
	return vt_fail(fail, -EBUSY,
		       "its %s is half done. To finish it, put the VM back into the cluster: "
		       "vmtwin-config apply %s; and when a host has the unit again: %s. To take "
		       "the files as they are: vmtwin release %s --force; nothing was changed",
		       vt_jobs[job.kind].noun, unit, job.command, unit);
}

/* A host that has died does not know that its copy is old. One that is away is not waited for. */
static int check_newest(const struct destroy_job *j, struct vt_fail *fail)
{
	struct copies copies;
	struct job job = {.subject = j->conf.name};
	if (!j->force)
		job_begin_without_cluster(&job);
	bool known = !j->force && vt_unitconf_slot(&j->conf, job.self) >= 0 && job_refresh(&job) &&
		     job_is_online(&job, vt_unitconf_peer(&j->conf, job.self)) &&
		     copies_try_read(&job, &j->conf, &copies);
	job_end(&job, EX_DONE);
	enum core_newest newest = known ? copies_newest(&copies) : CORE_NEWEST_A;
	if (newest != CORE_NEWEST_B && newest != CORE_NEWEST_FORK)
		return 0;
	return vt_fail(fail, -ESTALE,
		       "%s has writes that the copy on this host lacks. To keep them, run this "
		       "command there; to give them up, add --force; nothing was changed",
		       vt_unitconf_peer(&j->conf, job.self));
}

/* Returns the definition from which the cluster would start the VM, or NULL with fail. */
static char *choose(const struct destroy_job *j, struct records *records, const char *libvirts,
		    struct vt_fail *fail)
{
	struct vt_fail why = {};
	const char *truth = records_truth(records, libvirts);
	char *xml = records_choose(records, truth, RECORDS_START, &why);
	if (xml)
		return xml;
	/* A plain libvirt deals with the other refusals itself. */
	if (j->force || !records->unclear.target)
		return g_strdup(truth);
	vt_fail(fail, why.code,
		"%s. To take the images that the definition names, add --force; nothing was "
		"changed",
		why.text);
	return NULL;
}

/* Gives libvirt the unit's definition. If there is none, libvirt keeps its own. */
static int define(const struct destroy_job *j, struct adopted_vm *vm, struct release *r,
		  struct vt_fail *fail)
{
	RECORDS_AUTO struct records *records = records_of_unit(&j->conf, j->files, vm->conn);
	if (!records->text && records->why.code != -ENOENT)
		return records_check_definition(records, fail);
	if (!records->text || !records->text[0])
		return vm->xml ? 0 : fail->code;
	r->changed = records_edit_of(records, vm->xml) == RECORDS_EDITED;
	g_autofree char *xml = choose(j, records, vm->xml, fail);
	if (!xml)
		return fail->code;
	if (r->dry_run || (vm->xml && strcmp(xml, vm->xml) == 0))
		return 0;
	return adopt_vm_define(vm, xml, fail);
}

static int before(struct destroy_job *j, struct vt_fail *fail)
{
	struct release *r = j->ctx;
	struct adopted_vm vm = {.conn = NULL};
	if (check_cluster(j, fail) < 0 || check_finished(j, fail) < 0 || check_newest(j, fail) < 0)
		return fail->code;
	int rc = adopt_vm_open(&vm, VT_LIBVIRT_URI, j->conf.domain, fail);
	if (rc == 0 || rc == -ENOENT)
		rc = define(j, &vm, r, fail);
	adopt_vm_close(&vm);
	return rc == 0 && r->dry_run ? DRY_RUN : rc;
}

/* Outside of the cluster, no start would repair a dirty image, and no merge would refuse it. */
static void repair_images(const struct vt_unitconf *conf)
{
	char advice[VM_DIRTY_ADVICE];
	struct vt_fail fail = {};
	struct adopted_vm vm = {.conn = NULL};
	adopt_vm_open(&vm, VT_LIBVIRT_URI, conf->domain, &fail);
	DEF_AUTO struct def_vm def = def_read(vm.xml);
	uint64_t end_ns = vt_boottime_in_ms(REPAIR_MS);
	struct vt_walk walk =
	    vt_layers_of(&def, vt_disks_with_volumes(vm.conn, conf->directory, conf->directory));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vm_dirty_repair(l, vt_ms_until(end_ns), &fail) < 0)
			printf("  a crash has left %s dirty, and a merge into it would destroy "
			       "data: "
			       "%s; %s. If it is read-only then, run `%s`\n",
			       l->path, fail.text,
			       vm_dirty_advice(VM_DIRTY_FOR_PERSON, conf->name, l->path, advice),
			       VT_SHELL("chmod", "u+w", l->path));
	adopt_vm_close(&vm);
}

static void print_done(const struct destroy_job *j, const struct release *r)
{
	const struct vt_unitconf *c = &j->conf;
	struct vt_fail why = {};
	if (r->dry_run) {
		printf("%s: its files are moved back to %s, libvirt %s, and the unit file %s is "
		       "removed\n"
		       "nothing was changed (--dry-run)\n",
		       c->name, c->directory,
		       r->changed
			   ? "keeps its definition, which was changed since it was saved there"
			   : "gets the definition that is saved there",
		       j->file);
		return;
	}
	printf("%s is released: its files are in %s, and on this host only libvirt manages it "
	       "now\n",
	       c->domain, c->directory);
	destroy_print_copies(j);
	if (strcmp(j->unit_dir, VT_UNIT_DIR) == 0 && apparmor_allow(c->name, NULL, &why) < 0)
		printf("  note: %s\n", why.text);
	if (r->changed)
		printf("  libvirt keeps its definition, which was changed since %s/%s.xml was "
		       "saved\n",
		       c->directory, c->domain);
	struct vt_job job;
	if (job_record_blocks_start(&job, c->name, c->directory))
		printf("  its %s was half done, so check its files before you start it\n",
		       vt_jobs[job.kind].noun);
	job_record_discard(c->directory);
	printf("  start it: %s; with the host, each time: %s\n",
	       VT_SHELL("virsh", "start", VT_DOMAIN_HERE(c->domain)),
	       VT_SHELL("virsh", "autostart", VT_DOMAIN_HERE(c->domain)));
	printf("  the other host still has its copy, which is outdated from now on; to remove the "
	       "unit there: vmtwin destroy %s --keep-data --force\n",
	       c->name);
}

enum exit_code release_command(const struct vt_call *call)
{
	struct release r = {.dry_run = false};
	struct destroy_job j = {.before = before, .ctx = &r};
	struct vt_fail fail = {};
	r.dry_run = vt_given(call, "dry-run");
	j.force = vt_given(call, "force");
	j.copy = vt_value(call, "copy", NULL);
	j.unit_dir = vt_value(call, "unit-dir", VT_UNIT_DIR);
	const char *unit = call->unit;
	if (destroy_unit(&j, unit, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	print_done(&j, &r);
	if (!r.dry_run)
		repair_images(&j.conf);
	return EX_DONE;
}

const char release_help[] =
    "Usage: vmtwin release UNIT [--dry-run] [--force] [--copy older|incomplete]\n\n"
    "The way back from adopt, on the host whose copy of the VM is to stay. First take the VM "
    "out of the\n"
    "cluster: vmtwin-config remove UNIT. Then its files are moved back to its directory, and "
    "libvirt\n"
    "gets the definition that is saved there, unless its own is newer. Interrupted, it can be "
    "repeated.\n\n"
    "  --dry-run         show what would be done, change nothing\n"
    "  --force           proceed even if this host's files are old, unfinished or of unknown "
    "state, or\n"
    "                    if the cluster does not answer: for a cluster that is gone for good\n"
    "  --copy WHICH      as for destroy, on a host that was being resynchronised\n"
    "  --unit-dir DIR    where unit files are (default: " VT_UNIT_DIR ")\n\n"
    "Exit codes: 0 done, 1 refused or failed, 64 usage.\n";
