// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin tune-disks: gives the disks of an existing unit the settings that `protect` chooses. */
#include "commands/run/disks/disks.h"
#include "vm/disks/disks.h"
#include "vm/definition/tuning.h"

/* Returns true if it has changed the definition's XML. */
static bool tune_one(struct disks *d, const struct def_disk *disk)
{
	bool was_cached = !disk->cache[0]; /* by default; a mode that somebody has chosen stays */
	if (was_cached)
		vm_disks_bypass_cache(disk->image.node);
	bool is_tuned = vm_disk_tune(&d->defined, disk, vm_common_qemu_major(d->job.conn));
	if (was_cached)
		job_print(&d->job, "disk %s gets cache='none'", disk->target);
	if (is_tuned)
		job_print(&d->job, "disk %s gets io='native' and an I/O thread", disk->target);
	return was_cached || is_tuned;
}

static bool runs_with_other_settings(const struct disks *d)
{
	for (const struct def_disk *disk = d->defined.disks; disk; disk = disk->next) {
		const struct def_disk *live = def_disk(&d->live, disk->target);
		if (live &&
		    (strcmp(live->io, disk->io) != 0 || strcmp(live->cache, disk->cache) != 0))
			return true;
	}
	return false;
}

static enum exit_code tune(struct disks *d)
{
	bool changed = false;
	struct vt_walk walk = disks_walk(d, &d->defined);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->own && l->place == VT_IN_UNIT)
			changed |= tune_one(d, l->disk);
	if (changed && (disks_define(d) != EX_DONE || disks_refresh(d) != EX_DONE))
		return EX_FAILED;
	if (vm_common_qemu_major(d->job.conn) < VM_QEMU_FOR_IOTHREADS)
		job_print(&d->job,
			  "io='native' and I/O threads need QEMU %d or later on both hosts",
			  VM_QEMU_FOR_IOTHREADS);
	if (runs_with_other_settings(d))
		job_print(&d->job, "the disks have their new settings after `vmtwin restart %s`",
			  d->job.conf.name);
	else
		job_print(&d->job, "no disk has a setting that this command would change");
	return EX_DONE;
}

enum exit_code tune_disks_command(const struct vt_call *call)
{
	return disks_run(call, VT_JOB_TUNE_DISKS, &(struct disks){.change = tune});
}

const char tune_disks_help[] =
    "Usage: vmtwin tune-disks UNIT\n\n"
    "Gives the VM's mirrored disks the settings that `vmtwin protect` chooses, with which their\n"
    "writes run side by side: cache='none', and on virtio with QEMU 9 or later also io='native'\n"
    "and an I/O thread. An `io` or `cache` that you have set stays. The VM goes on running, and\n"
    "has the new settings after its next start.\n\n" DISKS_EXIT_CODES;
