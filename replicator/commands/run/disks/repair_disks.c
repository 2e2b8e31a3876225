// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin repair-disks: repairs dirty images as a start does, but without its time limit. */
#include <errno.h>
#include <stdlib.h>

#include "commands/job/may_stop.h"
#include "commands/run/disks/disks.h"
#include "vm/disks/dirty.h"
#include "vm/inventory/next_start.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/qemu_proc.h"

#define REPAIR_MS (12 * 3600 * 1000) /* a terabyte takes minutes on a slow disk */

static enum exit_code repair_layer(struct disks *d, const struct vt_layer *l)
{
	char advice[VM_DIRTY_ADVICE];
	struct vt_fail fail = {};
	job_print(&d->job, "repairing %s", l->path);
	job_begin_change(&d->job);
	if (vm_dirty_repair(l, REPAIR_MS, &fail) >= 0)
		return EX_DONE;
	if (fail.code == -EPERM)
		return vt_command_error(d->job.cmd, EX_FAILED, "%s: %s is dirty, but %s; %s",
					d->job.conf.name, l->path, fail.text,
					vm_dirty_advice(VM_DIRTY_FOR_PERSON, d->job.conf.name,
							l->path, advice));
	return vt_command_error(d->job.cmd, EX_FAILED,
				"%s: %s is not repaired: %s. If you can correct that, run this "
				"command again. Otherwise copy the disk to a new image with "
				"qemu-img convert while the VM is off, and enter that in its "
				"definition",
				d->job.conf.name, l->path, fail.text);
}

/* The VM is off, and this host is its primary. */
static enum exit_code repair_all(struct disks *d)
{
	struct vt_fail fail = {};
	RECORDS_AUTO struct records *records =
	    records_of_unit(&d->job.conf, d->job.conf.directory, NULL);
	g_autofree char *xml = records_next_definition(records, &fail);
	if (!xml)
		return job_fail(&d->job, "%s", fail.text);
	DEF_AUTO struct def_vm def = def_read(xml);
	enum exit_code code = EX_DONE;
	struct vt_walk walk = disks_walk(d, &def);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vm_dirt_of(l, false) != VM_CLEAN && repair_layer(d, l) != EX_DONE)
			code = EX_FAILED;
	if (code == EX_DONE)
		job_print(&d->job, "no image is dirty now");
	return code;
}

static void note_repairable(void *found, const struct vt_layer *, enum vm_dirt dirt)
{
	*(bool *)found |= dirt == VM_DIRTY;
}

/* The VM is started again also if a repair fails: it can read from a dirty image. */
static enum exit_code repair_between_stop_and_start(struct disks *d)
{
	struct job *job = &d->job;
	if (job_may_stop(job, &(struct job_stop){job->unit, .starts = true}) != EX_DONE ||
	    job_phase(job, VT_REPAIR_DISKS_REPAIRING) != EX_DONE ||
	    job_start_or_stop_vm(job, JOB_OFF) != EX_DONE)
		return EX_FAILED;
	enum exit_code repaired = repair_all(d);
	if (job_start_unless_stopped(job) != EX_DONE)
		return EX_FAILED;
	return repaired;
}

static enum exit_code repair_disks(struct disks *d)
{
	struct vt_fail fail = {};
	bool repairable = false;
	if (!d->dom && qemu_proc_find(d->job.conf.domain) > 0)
		return job_fail(&d->job,
				"the VM was started past the cluster; run `%s`, and then this "
				"command again",
				VT_SHELL("vmtwin", "start", d->job.conf.name));
	if (!d->dom && job_resumed_phase(&d->job))
		return repair_between_stop_and_start(d);
	if (!d->dom)
		return repair_all(d);
	const struct vt_disks where = disks_walk(d, &d->live).where;
	vm_each_running_layer(d->job.conf.domain, where, note_repairable, &repairable);
	if (repairable)
		return repair_between_stop_and_start(d);
	if (vm_check_no_dirty_layer(d->job.conf.name, d->job.conf.domain, where, &fail) < 0)
		return job_fail(&d->job, "%s", fail.text);
	job_print(&d->job, "no image is dirty");
	return EX_DONE;
}

enum exit_code repair_disks_command(const struct vt_call *call)
{
	return disks_run(call, VT_JOB_REPAIR_DISKS, &(struct disks){.change = repair_disks});
}

const char repair_disks_help[] =
    "Usage: vmtwin repair-disks UNIT\n\n"
    "Repairs the reference counts of the qcow2 images below the VM's disks that a crash has left\n"
    "dirty. Each start does that too, but gives up if it takes too long. If there is such an\n"
    "image, a running VM is shut down for the repair, and then started.\n\n" DISKS_EXIT_CODES;
