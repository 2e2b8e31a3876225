// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin clone. It copies from a view what the VM starts with, and nothing else: snapshots and the
 * TPM's state belong to the original. The copy then gets its identity as a restored one does.
 */
#include <errno.h>
#include <sys/stat.h>

#include "base/files/replace.h"
#include "base/text/xml.h"
#include "base/unit_paths.h"
#include "commands/backups/restore/prepare.h"
#include "commands/backups/view/viewing.h"
#include "commands/birth/apart.h"
#include "commands/birth/bitlocker.h"
#include "commands/birth/disks.h"
#include "vm/definition/tuning.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/disks/volume.h"
#include "vm/files/file.h"
#include "vm/inventory/edits.h"
#include "vm/snapshot/state.h"

struct clone {
	const char *snapshot; /* its name, or NULL for the VM as it is */
	bool freeze;
	struct view view;
	const char *states; /* the snapshot's folder in the view */
	const char *at;	    /* where the clone's files are put together */
	char primary[VT_HOST_NAME_MAX + 1];
};

static const char *source_of(const struct birth *b)
{
	const struct clone *c = b->ctx;
	return c->snapshot ? c->snapshot : b->after;
}

static bool means(const struct birth *b, const struct job_record *earlier)
{
	return strcmp(earlier->backup.unit, b->after) == 0 &&
	       strcmp(earlier->backup.source, source_of(b)) == 0;
}

/* Only the primary is sure to have the newest data, and the last edit of the definition. */
static enum exit_code choose(struct birth *b)
{
	struct clone *c = b->ctx;
	struct job *job = b->job;
	struct status_overview overview;
	if (!b->original.name[0])
		return vt_error(EX_NO_ANSWER,
				"no unit '%s' on this host; `vmtwin status` lists the units",
				b->after);
	if (b->original.drbd)
		return job_fail(job, "%s is on DRBD, where this is not possible", b->after);
	const struct status_unit *unit = job_overview(&overview, b->after);
	for (int i = 0; unit && i < 2; i++)
		if (status_is_primary(&unit->host[i]) && !unit->host[i].gone)
			g_strlcpy(c->primary, unit->host[i].name, sizeof c->primary);
	if (!c->primary[0])
		return job_fail(job, "no host has the files of %s mounted; see `%s`", b->after,
				VT_SHELL("vmtwin", "status", b->after));
	b->host = c->primary;
	struct job_backup *source = &job->record.backup;
	g_strlcpy(source->unit, b->after, sizeof source->unit);
	g_strlcpy(source->source, source_of(b), sizeof source->source);
	return EX_DONE;
}

/* ---- what is copied -------------------------------------------------------------------------- */

static char *libvirts_definition(const struct birth *b, unsigned flags)
{
	virDomainPtr dom = virDomainLookupByName(b->job->conn, b->original.domain);
	if (!dom)
		return NULL;
	char *xml = virDomainGetXMLDesc(dom, flags);
	virDomainFree(dom);
	return xml;
}

static enum exit_code open_view(struct birth *b)
{
	struct clone *c = b->ctx;
	struct vt_fail fail = {};
	const struct view_options options = {.unit = &b->original};
	g_autofree char *xml = libvirts_definition(b, 0);
	DEF_AUTO struct def_vm def = def_read(xml);
	bool runs = def.live && !c->snapshot;
	int rc = -ENOTSUP;
	if (runs && c->freeze && def.agent_connected)
		rc = viewing_open(b->job, &c->view, &options, true, &fail);
	if (rc == -ENOTSUP && runs)
		job_print(b->job,
			  "gets the disks of %s as a power cut would leave them, because their "
			  "file "
			  "systems are not frozen",
			  b->after);
	if (rc == -ENOTSUP)
		rc = viewing_open(b->job, &c->view, &options, false, &fail);
	if (rc < 0)
		return job_fail(b->job, "%s cannot be read: %s", b->after, fail.text);
	return EX_DONE;
}

/* Returns the definition with which the original would start, or NULL with `fail` set. */
static char *present_definition(const struct birth *b, struct records *r, struct vt_fail *fail)
{
	if (records_check_definition(r, fail) < 0)
		return NULL;
	g_autofree char *libvirts =
	    libvirts_definition(b, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	g_autofree char *xml =
	    records_choose(r, records_truth(r, libvirts), RECORDS_TAKEOVER_AHEAD, fail);
	return xml ? records_as_files(r, xml) : NULL;
}

/* Does the same for the moment of the snapshot. */
static char *snapshot_definition(const struct birth *b, struct records *r, struct vt_fail *fail)
{
	struct clone *c = b->ctx;
	struct snapshot_state state;
	if (snapshot_read_state(r, &b->original, c->snapshot, &state, fail) < 0)
		return NULL;
	c->states = state.folder;
	DEF_AUTO struct def_vm def = def_read(state.xml);
	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
		if (disk->lasting && disk->no_snapshot)
			job_print(b->job,
				  "gets disk %s as it is now, because snapshots leave it out",
				  disk->target);
	return records_as_files(r, state.xml);
}

/* A floppy disk is written to like any other, but is copied only from the unit. */
static bool is_shared(const struct birth *b, const struct def_disk *disk)
{
	if (disk->drive)
		return !disk->cd && !disk->readonly && disk->image.name[0] &&
		       !vt_path_inside(disk->image.file, b->original.directory);
	return disk->written && (!disk->own || disk->image.remote);
}

static enum exit_code check_disks(const struct birth *b, const struct def_vm *def)
{
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		if (is_shared(b, disk))
			return job_fail(b->job,
					"it would write to %s, the shared disk %s of %s; that disk "
					"has to be taken out of the original first",
					disk->image.name, disk->target, b->after);
	return EX_DONE;
}

/* Returns the part of a path of the original's that is below its directory, or NULL. */
static const char *name_in_unit(const struct birth *b, const char *path)
{
	if (!vt_path_inside(path, b->original.directory))
		return NULL;
	return path + strlen(b->original.directory) + 1;
}

static enum exit_code copy_named(struct birth *b, const char *path)
{
	const struct clone *c = b->ctx;
	const char *name = name_in_unit(b, path);
	struct stat st;
	if (!name)
		return EX_DONE;
	const char *from = VT_WORD("%s/%s", c->view.directory, name);
	const char *to = VT_WORD("%s/%s", c->at, name);
	if (lstat(to, &st) == 0 || stat(from, &st) != 0 || !S_ISREG(st.st_mode))
		return EX_DONE;
	return birth_copy_file(b->job, from, to);
}

/* Copies the unit's files that the XML names at or below n, such as a kernel. */
static enum exit_code copy_all_named(struct birth *b, xmlNode *n)
{
	if (vt_xml_is(n, "disk") || vt_xml_is(n, "tpm") || vt_xml_is(n, "metadata"))
		return EX_DONE;
	enum exit_code code = copy_named(b, vt_xml_text(n));
	for (const xmlAttr *a = n->properties; a && code == EX_DONE; a = a->next)
		code = copy_named(b, vt_xml_text((const xmlNode *)a));
	for (xmlNode *child = xmlFirstElementChild(n); child && code == EX_DONE;
	     child = xmlNextElementSibling(child))
		code = copy_all_named(b, child);
	return code;
}

static enum exit_code copy_media(struct birth *b, const struct def_vm *def, struct vt_disks where)
{
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (!l->disk->own && copy_named(b, l->path) != EX_DONE)
			return EX_FAILED;
	return EX_DONE;
}

/* The guest may not boot without the entries in its NVRAM. */
static enum exit_code copy_nvram(struct birth *b, const struct def_vm *def)
{
	const struct clone *c = b->ctx;
	const char *path = def->nvram.file;
	if (!path[0])
		return EX_DONE;
	const char *name = name_in_unit(b, path);
	const char *from = name ? VT_WORD("%s/%s", c->view.directory, name) : path;
	const char *spares = VT_WORD("%s/" VM_SPARE_DIR, c->view.directory);
	const char *saved = VT_WORD("%s/%s", c->snapshot ? c->states : spares, vm_file_name(path));
	if (c->snapshot || vm_spare_is_missing(from))
		from = saved;
	if (vm_spare_is_missing(from))
		return EX_DONE;
	return birth_copy_file(b->job, from,
			       VT_WORD("%s/%s", c->at, name ? name : vm_file_name(path)));
}

/* Leaves the files as a backup of the original has them, but with one image for each disk. */
static enum exit_code copy_vm(struct birth *b, const char *xml)
{
	const struct clone *c = b->ctx;
	const char *directory = b->original.directory;
	DEF_AUTO struct def_vm def = def_read(xml);
	const struct birth_disks disks = {b, &def,
					  vt_disks_with_volumes(b->job->conn, directory,
								c->view.directory),
					  c->at, .directory = directory};
	if (!def.valid)
		return job_fail(b->job, "the definition of %s cannot be read", b->after);
	if (check_disks(b, &def) != EX_DONE || copy_nvram(b, &def) != EX_DONE ||
	    copy_all_named(b, def.node) != EX_DONE || copy_media(b, &def, disks.where) != EX_DONE ||
	    birth_copy_disks(&disks) != EX_DONE)
		return EX_FAILED;
	birth_set_apart(&def, directory, b->name);
	g_autofree char *copied = vm_disks_format_xml(def.doc);
	int rc = vt_put_file(c->at, VT_WORD("%s.xml", b->original.domain), copied, 0600);
	if (rc < 0)
		return job_fail(b->job, "cannot write into %s: %s", c->at, strerror(-rc));
	return birth_copy_file(b->job, VT_UNIT_FILE(VT_UNIT_DIR, b->after),
			       VT_WORD("%s/" BIRTH_OLD_SETTINGS, c->at));
}

static enum exit_code copy_from_view(struct birth *b)
{
	const struct clone *c = b->ctx;
	struct vt_fail fail = {};
	if (job_record_has_mixed_files(c->view.directory))
		return job_fail(b->job, "a job is replacing the files of %s; see `%s`", b->after,
				VT_SHELL("vmtwin", "status", b->after));
	RECORDS_AUTO struct records *r =
	    records_of_unit(&b->original, c->view.directory, b->job->conn);
	g_autofree char *xml = NULL;
	if (c->snapshot)
		xml = snapshot_definition(b, r, &fail);
	else
		xml = present_definition(b, r, &fail);
	if (!xml)
		return job_fail(b->job, "%s cannot be cloned: %s", b->after, fail.text);
	return copy_vm(b, xml);
}

/* ---- the job --------------------------------------------------------------------------------- */

static bool has_bitlocker(const struct birth *b, const struct def_vm *def)
{
	const struct clone *c = b->ctx;
	struct vt_walk walk = vt_layers_of(def, (struct vt_disks){b->conf.directory, .at = c->at});
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk->own &&
		    bitlocker_is_in_image(l->now, l->format, VT_WORD("%s/sector", b->work)))
			return true;
	return false;
}

/* Asks both hosts whether they could run the clone, and records what its TPM means for it. */
static enum exit_code judge(struct birth *b)
{
	const struct clone *c = b->ctx;
	RECORDS_AUTO struct records *r = records_of_unit(&b->conf, c->at, NULL);
	DEF_AUTO struct def_vm def = def_read(r->xml);
	if (!def.valid)
		return job_fail(b->job, "its definition cannot be read: %s", r->why.text);
	b->job->record.locked = def.tpm.emulated && has_bitlocker(b, &def);
	return protect_check_ahead(b->p, &b->conf, r->xml);
}

static enum exit_code fill(struct birth *b, const char *at)
{
	struct clone *c = b->ctx;
	struct vt_fail fail = {};
	struct restore_files files = {.at = at,
				      .directory = b->conf.directory,
				      .new_vm = true,
				      .copy = b->name,
				      .qemu_major = vm_common_qemu_major(b->job->conn)};
	g_strlcpy(files.domain, b->original.domain, sizeof files.domain);
	c->at = at;
	if (open_view(b) != EX_DONE)
		return EX_FAILED;
	enum exit_code code = copy_from_view(b);
	if (view_close(&c->view, &fail) < 0 && !job_is_cancelled())
		return job_fail(b->job, "the view of %s has ended: %s", b->after, fail.text);
	if (code != EX_DONE)
		return code;
	if (restore_prepare(&files, &fail) < 0)
		return job_fail(b->job, "%s", fail.text);
	return judge(b);
}

static enum exit_code make(struct birth *b)
{
	return birth_make_directory(b, VT_CLONE_COPYING, fill);
}

static enum exit_code finish(struct birth *b)
{
	struct job *job = b->job;
	RECORDS_AUTO struct records *r =
	    records_of_unit(&b->conf, VT_WORD("%s/data", b->conf.store), NULL);
	DEF_AUTO struct def_vm def = def_read(r->xml);
	job_print(job, "is a clone of %s, with its own UUID and MAC addresses", b->after);
	if (job->record.locked)
		job_print(job, "its TPM is new, so BitLocker will ask for its recovery key, unless "
			       "it was suspended in the original");
	else if (def.tpm.emulated)
		job_print(job, "its TPM is new, and has none of the original's keys. No volume of "
			       "BitLocker was found");
	job_print(job,
		  "is off, because its guest has the name and IP addresses of %s. To start it: %s",
		  b->after, VT_SHELL("vmtwin", "start", b->name));
	return EX_DONE;
}

enum exit_code clone_command(const struct vt_call *call)
{
	static const struct birth_kind kind = {.job = VT_JOB_CLONE,
					       .protecting = VT_CLONE_PROTECTING,
					       .rename = "choose another name",
					       .means = means,
					       .choose = choose,
					       .make = make,
					       .finish = finish};
	static struct protect p; /* large */
	struct clone c = {.snapshot = vt_value(call, "snapshot", NULL),
			  .freeze = !vt_given(call, "no-freeze")};
	struct birth b = {.kind = &kind,
			  .ctx = &c,
			  .p = &p,
			  .name = call->argument[1],
			  .directory = vt_value(call, "directory", NULL),
			  .after = call->unit};
	if (birth_check_usage(b.name) != EX_DONE)
		return EX_BAD_USAGE;
	return birth_run(&b, call);
}

const char clone_help[] =
    "Usage: vmtwin clone UNIT NEW [--snapshot NAME] [--no-freeze] [--directory DIR]\n\n"
    "Makes the protected VM NEW as a copy of a VM, which may run meanwhile. The clone has its\n"
    "own disks, NVRAM, TPM, UUID, MAC addresses and generation id, and no snapshots. It stays\n"
    "off, because its guest still has the original's name and IP addresses.\n\n"
    "  --snapshot NAME   copy the VM as this snapshot has it\n"
    "  --no-freeze       do not ask the guest's agent to freeze its file systems for a moment\n"
    "  --directory DIR   the clone's directory (default: beside the original's)\n\n"
    "Exit codes: 0 green, 1 refused or failed, 3 vmtwind does not run, 4 no such unit, 64 wrong\n"
    "usage.\n";
