// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin remove-disk: takes a disk out of the VM, and sets its image aside. */
#include <libvirt/virterror.h>
#include <poll.h>
#include <unistd.h>

#include "commands/job/ask.h"
#include "commands/job/gate.h"
#include "commands/run/disks/definition.h"
#include "vm/disks/dependents.h"
#include "vm/disks/disks.h"
#include "vm/inventory/records.h"

#define UNPLUG_MS 30000
#define UNPLUG_POLL_MS 200

struct removal {
	struct disks d; /* its argument is the disk */
	bool yes;
};

/* ---- what forbids it ------------------------------------------------------------------------- */

static bool is_last(const struct def_vm *def, const struct def_disk *disk)
{
	for (const struct def_disk *other = def->disks; other; other = other->next)
		if (other != disk && !other->drive)
			return false;
	return true;
}

static bool has_snapshot(const struct disks *d)
{
	RECORDS_AUTO struct records *r =
	    records_of_unit(&d->job.conf, d->job.conf.directory, d->job.conn);
	const struct inventory_disk *disk = inventory_disk_at(r->inventory, d->argument);
	for (const struct inventory_layer *l = disk ? disk->top : NULL; l; l = l->below)
		if (l->made_for)
			return true;
	return false;
}

static enum exit_code check(struct disks *d, const struct def_vm *def)
{
	const struct job *job = &d->job;
	const struct def_disk *disk = def_disk(def, d->argument);
	if (!disk)
		return disks_refuse_unknown(d, def);
	if (disk->drive)
		return job_fail(job, "%s is a drive; to eject its CD, run `%s`", disk->target,
				VT_SHELL("vmtwin", "set", job->unit, "cd="));
	if (def == &d->defined && is_last(def, disk))
		return job_fail(job, "%s is its only disk", disk->target);
	if (has_snapshot(d))
		return job_fail(job, "a snapshot needs disk %s; delete that first, see `%s`",
				disk->target, VT_SHELL("vmtwin", "snapshot", job->unit, "--list"));
	return EX_DONE;
}

/* Records the disk's top image if that is in the unit. */
static enum exit_code find_image(struct disks *d, const struct def_vm *def)
{
	struct vt_fail fail = {};
	struct job *job = &d->job;
	struct vt_walk walk = disks_walk(d, def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->place == VT_IN_UNIT &&
		    strcmp(l->target, d->argument) == 0)
			g_strlcpy(job->record.image, l->path, sizeof job->record.image);
	if (job->record.image[0] &&
	    vm_check_no_dependent(job->conn, &job->conf, job->record.image, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

/* ---- the steps ------------------------------------------------------------------------------- */

static int detach(const struct disks *d, const struct def_vm *def, unsigned flags)
{
	g_autofree char *xml = vm_disks_format_device(def_disk(def, d->argument)->image.node);
	return virDomainDetachDeviceFlags(d->dom, xml, flags);
}

/* libvirt only asks the guest, and returns before that has agreed. */
static enum exit_code unplug(struct disks *d)
{
	struct job *job = &d->job;
	const char *stop = VT_SHELL("vmtwin", "stop", job->unit);
	if (detach(d, &d->live, VIR_DOMAIN_AFFECT_LIVE) < 0)
		return job_fail(job, "disk %s cannot be unplugged: %s. First run `%s`", d->argument,
				virGetLastErrorMessage(), stop);
	job->changed = true;
	for (uint64_t end_ns = vt_boottime_in_ms(UNPLUG_MS); vt_boottime_ns() < end_ns;) {
		if (disks_refresh(d) != EX_DONE)
			return EX_FAILED;
		if (!def_disk(&d->live, d->argument))
			return EX_DONE;
		poll(NULL, 0, UNPLUG_POLL_MS);
	}
	return vt_error(EX_FAILED,
			"%s: the guest has not let disk %s go within %d s, but may still do so. "
			"The VM has it at its next start. Run this command again, if need be after "
			"`%s`",
			job->unit, d->argument, UNPLUG_MS / 1000, stop);
}

static enum exit_code set_aside(struct disks *d, const char *image)
{
	if (!image[0] || disks_uses(d, image) || access(image, F_OK) != 0)
		return EX_DONE;
	return disks_set_aside(d, image);
}

/*
 * After an interruption the guest may use the disk again, so only a person repeats the removal
 * itself.
 */
static enum exit_code remove_disk(struct disks *d)
{
	struct job *job = &d->job;
	if (definition_open(d) != EX_DONE)
		return EX_FAILED;
	const struct def_vm *def = def_disk(&d->defined, d->argument) ? &d->defined : &d->live;
	if (job_resumed_phase(job) && (gate_is_automatic() || !def_disk(def, d->argument))) {
		if (definition_save(d) != EX_DONE)
			return EX_FAILED;
		return set_aside(d, job->earlier.image);
	}
	if (check(d, def->valid ? def : &d->defined) != EX_DONE || find_image(d, def) != EX_DONE ||
	    job_phase(job, VT_REMOVE_DISK_REMOVING) != EX_DONE)
		return EX_FAILED;
	job->changed = false;
	if (def_disk(&d->live, d->argument) && unplug(d) != EX_DONE)
		return EX_FAILED;
	if (def_disk(&d->defined, d->argument) &&
	    detach(d, &d->defined, VIR_DOMAIN_AFFECT_CONFIG) < 0)
		return disks_fail(d, "remove the disk");
	if (definition_save(d) != EX_DONE)
		return EX_FAILED;
	job_print(job, "has no disk %s any more", d->argument);
	return set_aside(d, job->record.image);
}

static enum exit_code ask(void *ctx)
{
	struct removal *r = ctx;
	struct job *job = &r->d.job;
	if (!r->yes)
		job_print(job, "will lose its disk %s. Unmount that in the guest first",
			  r->d.argument);
	job->confirmed = true;
	return ask_confirmation(job->unit, r->yes);
}

enum exit_code remove_disk_command(const struct vt_call *call)
{
	struct removal r = {{.argument = call->argument[1], .change = remove_disk, .ask = ask},
			    .yes = vt_given(call, "yes")};
	return disks_run(call, VT_JOB_REMOVE_DISK, &r.d);
}

const char remove_disk_help[] =
    "Usage: vmtwin remove-disk UNIT DISK [--yes]\n\n"
    "Takes a disk, such as vdb, out of the VM. If the VM runs, its guest must let the disk go;\n"
    "disks on SATA and IDE can only be removed while it is off. The image is set aside until\n"
    "you delete it with `vmtwin leftovers`. An image outside the unit stays where it is.\n\n"
    "  --yes   do not ask; for scripts\n\n" DISKS_EXIT_CODES;
