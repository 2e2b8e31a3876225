// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/start/refuse.h"

#include <errno.h>
#include <string.h>

#include "base/job/run.h"
#include "base/text/shell.h"
#include "vm/job/record.h"

enum ocf_code vm_refuse(const struct vm *vm, const struct records *r, const struct vt_fail *why)
{
	/* Pacemaker cuts a long reason off, so the log has the details. */
	if (r->unclear.target) {
		vm_log_to_both(vm, "warning", "%s", why->text);
		return ocf_fail(OCF_ERR_CONFIGURED,
				"data could be lost, because two images of disk %s may be the "
				"right "
				"one; to see them and choose: vmtwin force-start %s",
				r->unclear.target, vm->unit);
	}
	/* Both hosts have the same files, but one that can't be read may be this host's trouble. */
	bool is_of_both = why->code == -E2BIG || why->code == -EINVAL || why->code == -ENAMETOOLONG;
	return ocf_fail(is_of_both ? OCF_ERR_CONFIGURED : OCF_ERR_GENERIC,
			"domain %s is not started: %s; correct %s, then: pcs resource cleanup %s",
			vm->domain, why->text, is_of_both ? vm->config : "that", vm->run->instance);
}

enum ocf_code vm_refuse_older(const struct vm *vm, const struct records *r)
{
	const struct inventory_disk *disk = inventory_outside(r->inventory);
	if (!disk || !vm->unit || records_ran_here(r))
		return OCF_SUCCESS;
	return ocf_fail(OCF_ERR_GENERIC,
			"disk %s was not mirrored: its newest data, in %s, is only on %s. The VM "
			"starts there as soon as it may (after a move by pcs: pcs resource clear). "
			"To start it here without that data: vmtwin force-start %s",
			disk->target, disk->outside, r->inventory->host, vm->unit);
}

enum ocf_code vm_heed_job(const struct vm *vm)
{
	guard_doing(vm->note, "looking into %s", vm->directory);
	if (!vm->unit || !vm->directory[0])
		return OCF_SUCCESS;
	struct job_record record;
	const struct vt_job *job = &record.job;
	job_record_read(&record, vm->unit, vm->directory);
	if (vt_phase_has(job->phase, VT_PHASE_BLOCKS_START))
		return ocf_fail(OCF_ERR_CONFIGURED,
				"domain %s is not started, because its %s is half done; to finish "
				"it: %s",
				vm->domain, vt_jobs[job->kind].noun, job->command);
	vt_job_forget_stop(vm->unit);
	if (vt_phase_has(job->phase, VT_PHASE_ENDS_AT_START))
		job_record_remove(job->phase, vm->unit, vm->directory);
	return OCF_SUCCESS;
}
