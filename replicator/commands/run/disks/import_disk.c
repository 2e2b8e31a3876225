// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin import-disk: QEMU copies the disk into the unit and switches to the copy. No image that is
 * there is written to, so a backup that still reads one is not harmed.
 */
#include <stdlib.h>

#include "base/text/shell.h"
#include "vm/definition/cache.h"
#include "vm/disks/layers.h"
#include "vm/disks/disks.h"
#include "vm/definition/tuning.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/domain.h"
#include "commands/run/disks/disks.h"
#include "commands/job/room.h"
#include "commands/job/rules.h"
#include "vm/inventory/records.h"

#define TARGET_MAX 64

static void take_layer(struct import_disk *disk, const struct vt_layer *l)
{
	if (l->copy) {
		/* A commit has a <mirror> too, which is the VM's base image. */
		if (l->place == VT_IN_UNIT && l->disk->mirror_is_copy)
			vt_xml_copy(disk->copy, sizeof disk->copy, l->name);
	} else if (l->depth > 0 || l->data_file) {
		disk->has_backing |= l->depth > 0;
		disk->outside_below |= l->place != VT_IN_UNIT;
	} else {
		disk->found = true;
		disk->lasting = l->disk->lasting;
		disk->outside = l->place != VT_IN_UNIT;
		vt_xml_copy(disk->source, sizeof disk->source, l->path[0] ? l->path : l->name);
		vt_xml_copy(disk->format, sizeof disk->format, l->format[0] ? l->format : "raw");
	}
}

static void find(const struct disks *d, const struct def_vm *def, const char *target,
		 struct import_disk *disk)
{
	*disk = (struct import_disk){.target = target};
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (strcmp(l->target, disk->target) == 0)
			take_layer(disk, l);
}

/* Returns the target of the disk that writes to this image, or NULL. */
static const char *target_with(const struct disks *d, const struct def_vm *def,
			       const struct vt_layer *image)
{
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->lasting && l->path[0] &&
		    strcmp(l->path, image->path) == 0)
			return l->disk->target;
	return NULL;
}

/*
 * The definition may have the disk under another target, as after a change of its bus. A second
 * entry for its image would keep the VM from starting.
 */
static void find_defined_target(const struct disks *d, char target[TARGET_MAX])
{
	const char *found = NULL;
	struct vt_walk walk = disks_walk(d, &d->live);
	for (const struct vt_layer *l; !found && (l = vt_layers_next(&walk));)
		if (strcmp(l->target, d->argument) == 0 && !l->copy)
			found = target_with(d, &d->defined, l);
	snprintf(target, TARGET_MAX, "%s", found ? found : d->argument);
}

static int record_switch(struct job *job, const struct copy_disk *, struct vt_fail *why)
{
	return job_try_phase(job, VT_IMPORT_DISK_SWITCHING, why);
}

/* `live` is true if the guest uses the disk now, and false if it gets it at its next start. */
static enum exit_code copy_in(struct disks *d, struct import_disk *disk, bool live, bool shallow)
{
	const char *slash = strrchr(disk->source, '/');
	const struct copy_disk copy = {.dom = d->dom,
				       .target = disk->target,
				       .source = disk->source,
				       .source_format = disk->format,
				       .to = disk->copy,
				       .format = disk->format,
				       .shallow = shallow,
				       .in_unit = true,
				       .begun = live && disk->copy[0],
				       .before_switch = record_switch};
	struct vt_fail fail = {};
	uint64_t bytes = 0;
	if (live && vm_check_no_dirty_layer(d->job.conf.name, d->job.conf.domain,
					    disks_walk(d, &d->live).where, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	if (!copy.begun) {
		char what[80];
		copy_disk_give_up(&d->job, &d->job.record); /* of an interrupted run */
		bytes = copy_disk_bytes(&d->job, &copy, live);
		snprintf(what, sizeof what, "disk %s", disk->target);
		if (room_check(&d->job, &(struct room_need){&d->job.conf, what, bytes, bytes}) !=
			EX_DONE ||
		    disks_new_path(d, slash ? slash + 1 : disk->target, disk->copy) != EX_DONE)
			return EX_FAILED;
	}
	g_strlcpy(d->job.record.image, disk->copy, sizeof d->job.record.image);
	g_strlcpy(d->job.record.disk, disk->target, sizeof d->job.record.disk);
	if (job_phase(&d->job, VT_IMPORT_DISK_COPYING) != EX_DONE)
		return EX_FAILED;
	d->job.changed = false; /* a copy that fails is removed */
	enum exit_code code;
	if (live)
		code = copy_disk_live(&d->job, &copy);
	else
		code = copy_disk_idle(&d->job, &copy, bytes);
	if (code != EX_DONE)
		return code;
	return disks_refresh(d);
}

/* ---- the definition -------------------------------------------------------------------------- */

/*
 * Updates the disk in the persistent definition, because libvirt's switch to the copy changes only
 * some definitions, and never the cache mode. If `image` is NULL, the disk keeps its image.
 */
static enum exit_code redefine(struct disks *d, const char *target, const char *image,
			       const char *format)
{
	const struct def_disk *defined = def_disk(&d->defined, target),
			      *live = def_disk(&d->live, d->argument);
	xmlNode *node = defined ? defined->image.node : NULL;
	if (!node && live)
		node = xmlAddChild(d->defined.devices,
				   xmlDocCopyNode(live->image.node, d->defined.doc, 1));
	if (!node)
		return disks_fail(d, "accept the new definition");
	if (image)
		vm_disks_set_image(node, image, format);
	vm_disks_bypass_cache(node);
	DEF_AUTO struct def_vm changed = def_of(d->defined.node);
	for (const struct def_disk *disk = changed.disks; disk; disk = disk->next)
		if (disk->image.node == node)
			vm_disk_tune(&changed, disk, vm_common_qemu_major(d->job.conn));
	return disks_define(d);
}

static void print_cache_note(struct disks *d)
{
	const struct def_disk *disk = def_disk(&d->live, d->argument);
	if (disk && vm_cache_of(disk->cache) != VM_CACHE_DIRECT)
		job_print(&d->job,
			  "disk %s keeps cache='%s' until the VM is restarted: vmtwin restart %s",
			  d->argument, disk->cache[0] ? disk->cache : "default", d->job.conf.name);
}

/* Refuses if the disk has a block job. Only a copy into the unit counts as an earlier run's job. */
static enum exit_code refuse_other_job(struct disks *d, const struct import_disk *live)
{
	virDomainBlockJobInfo info;
	int jobs = 0;
	if (live->found)
		jobs = virDomainGetBlockJobInfo(d->dom, live->target, &info, 0);
	if (jobs < 0 && virDomainIsActive(d->dom) != 0)
		return disks_fail(d, "report on the disk's jobs");
	if (jobs != 1 || (info.type == VIR_DOMAIN_BLOCK_JOB_TYPE_COPY && live->copy[0]))
		return EX_DONE;
	return job_fail(&d->job,
			"another program, perhaps a backup, is at work on disk %s; wait until `%s` "
			"on %s shows no job",
			live->target,
			VT_SHELL("virsh", "blockjob", VM_DOMAIN(d->dom), live->target),
			d->job.self);
}

/* Refuses an image with internal snapshots, because a copy has only the present content. */
static enum exit_code refuse_snapshots(struct disks *d, const struct import_disk *disk)
{
	if (disk->source[0] != '/' ||
	    job_read(&d->job, JOB_CALL_MS, ARGV(QEMU_IMG, "snapshot", "-l", "-U", disk->source)) !=
		0 ||
	    !d->job.output[0])
		return EX_DONE;
	return job_fail(&d->job,
			"%s holds snapshots, which a copy would lack; delete them first (`%s` on "
			"%s)",
			disk->source, VT_SHELL("virsh", "snapshot-list", VM_DOMAIN(d->dom)),
			d->job.self);
}

/* A copy of the whole chain would end the way back to the snapshot. */
static enum exit_code refuse_own_snapshot(const struct disks *d, const struct import_disk *disk)
{
	RECORDS_AUTO struct records *r =
	    records_of_unit(&d->job.conf, d->job.conf.directory, d->job.conn);
	const struct inventory_disk *known = inventory_disk_at(r->inventory, disk->target);
	for (const struct inventory_layer *l = known ? known->top : NULL; l; l = l->below)
		if (l->keeps)
			return job_fail(&d->job,
					"the VM could not be reverted to its snapshot afterwards; "
					"first run `%s`",
					VT_SHELL("vmtwin", "snapshot", d->job.conf.name,
						 "--delete"));
	return EX_DONE;
}

static enum exit_code import(struct disks *d)
{
	struct import_disk live, defined, *disk = &live;
	char defined_target[TARGET_MAX];
	find_defined_target(d, defined_target);
	find(d, &d->live, d->argument, &live);
	find(d, &d->defined, defined_target, &defined);
	if (!live.found)
		disk = &defined;
	const struct import_plan plan = import_decide(&live, &defined);
	if (plan.verdict == IMPORT_NO_DISK)
		return job_fail(&d->job,
				"it has no disk '%s' with an image; `%s` on %s lists its disks",
				disk->target, VT_SHELL("virsh", "domblklist", VM_DOMAIN(d->dom)),
				d->job.self);
	if (plan.verdict == IMPORT_NOT_LASTING)
		return job_fail(&d->job,
				"%s is a CD, or read-only, shareable or transient, so it needs no "
				"mirror; keep it on both hosts",
				disk->target);
	if (plan.verdict == IMPORT_AMBIGUOUS)
		return job_fail(&d->job,
				"disk %s is %s now, but would be %s from the next start; say which "
				"one you want with `%s` on %s",
				disk->target, live.source, defined.source,
				VT_SHELL("virsh", "edit", VM_DOMAIN(d->dom)), d->job.self);
	bool copies = plan.copies;
	if (refuse_other_job(d, &live) != EX_DONE ||
	    (copies && !plan.shallow && refuse_own_snapshot(d, disk) != EX_DONE) ||
	    (copies && strcmp(disk->format, "qcow2") == 0 && refuse_snapshots(d, disk) != EX_DONE))
		return EX_FAILED;
	enum exit_code code = EX_DONE;
	if (copies)
		code = copy_in(d, disk, live.found, plan.shallow);
	const char *image = plan.defines_copy ? disk->copy : NULL;
	if (plan.defines_source)
		image = disk->source;
	if (code == EX_DONE)
		code = redefine(d, defined_target, image, disk->format);
	if (code == EX_DONE && copies)
		job_print(&d->job, "disk %s is in the unit now. The VM no longer uses %s on %s",
			  disk->target, disk->source, d->job.self);
	else if (code == EX_DONE && plan.defines_source)
		job_print(&d->job, "the definition of disk %s now names %s, instead of %s",
			  disk->target, disk->source, defined.source);
	else if (code == EX_DONE)
		job_print(&d->job, "disk %s is in the unit already", disk->target);
	if (code == EX_DONE)
		print_cache_note(d);
	return code;
}

enum exit_code import_disk_command(const struct vt_call *call)
{
	return disks_run(call, VT_JOB_IMPORT_DISK,
			 &(struct disks){.argument = call->argument[1], .change = import});
}

const char import_disk_help[] =
    "Usage: vmtwin import-disk UNIT DISK\n\n"
    "Copies a disk that is outside of the unit's directory into it, while the VM runs, and\n"
    "has the VM use the copy. DISK is its name in `vmtwin status`, such as vdb. The old image\n"
    "is neither changed nor deleted. Both hosts need room for the copy, and a copy that fails is\n"
    "removed.\n\n"
    "If the disk is in the unit already, it only makes the VM's definition name the image that\n"
    "the guest writes to.\n\n" DISKS_EXIT_CODES;
