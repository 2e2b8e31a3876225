// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin revert: switches a VM off, and takes its files back to a snapshot. */
#include <unistd.h>

#include "base/logs/unit_log.h"
#include "base/unit_paths.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/ask.h"
#include "commands/job/copies.h"
#include "commands/job/gate.h"
#include "commands/job/may_stop.h"
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/dependents.h"
#include "vm/inventory/edits.h"
#include "vm/running/domain.h"
#include "vm/snapshot/revert.h"
#include "vm/snapshot/state.h"

#define NEEDED_BYTES (4u << 20) /* the old overlays are freed at once */
#define LOCK_MS 30000

struct revert {
	struct job job;
	bool yes;
	const char *name; /* NULL: the newest */
	struct vt_snapshots line;
	const struct vt_snapshot *snapshot; /* one of the line's */
};

/* ---- what there is --------------------------------------------------------------------------- */

static enum exit_code need_snapshot(struct revert *r)
{
	char text[VT_JOB_TEXT];
	struct vt_fail fail = {};
	const struct job *job = &r->job;
	r->line = copies_find_snapshots(job);
	r->snapshot = snapshot_find_whole(&r->line, job->unit, r->name, &fail);
	if (r->snapshot)
		return EX_DONE;
	/* That revert has begun to give the newer snapshots up, and bars their deletion. */
	if (job_resumed_phase(job) == VT_REVERT_REPLACING && vt_snapshots_sum(&r->line).time)
		return job_fail(job, "%s", vt_job_text(&job->earlier.job, job->unit, text));
	return job_fail(job, "%s", fail.text);
}

static unsigned count_newer(const struct revert *r)
{
	return r->line.count - 1 - (unsigned)(r->snapshot - r->line.item);
}

static void print_newer(const struct revert *r)
{
	char names[VT_SNAPSHOT_TEXT];
	unsigned count = count_newer(r);
	if (count > 0)
		job_print(&r->job, "this gives up its newer snapshot%s: %s", count == 1 ? "" : "s",
			  vt_snapshots_names(&r->line, r->line.count - count, names));
}

static enum exit_code ask(void *ctx)
{
	char when[VT_PAST_TEXT], title[VT_SNAPSHOT_TEXT];
	struct revert *r = ctx;
	struct job *job = &r->job;
	job->confirmed = r->yes;
	if (r->yes)
		return EX_DONE;
	if (need_snapshot(r) != EX_DONE)
		return EX_FAILED;
	job_print(job, "goes back to its %s of %s. %s All that it has written since then is LOST.",
		  vt_snapshot_title(&r->line, r->snapshot, title),
		  vt_past_text(r->snapshot->time, time(NULL), when),
		  job_starts_vm(job) ? "The VM is switched off for that, and then started."
				     : "The VM stays off.");
	print_newer(r);
	/* The other host must not go back further if this snapshot is deleted meanwhile. */
	if (r->line.count > 1)
		job_record_set_words(&job->record, ARGV("revert", job->unit, r->snapshot->name));
	job->confirmed = true;
	return ask_confirmation(job->unit, false);
}

static void print_added_disks(const struct job *job, const struct records *records,
			      const struct snapshot_revert *plan)
{
	DEF_AUTO struct def_vm def = def_read(plan->xml);
	const struct inventory_want *wants = records_wants(records, &def);
	for (const struct inventory_disk *disk = records->inventory->disks; disk; disk = disk->next)
		if (disk->attached && !inventory_is_wanted(wants, disk->top->path) &&
		    !g_strv_contains(plan->given_up, disk->top->path))
			job_print(job,
				  "the snapshot does not have today's disk %s. Its image %s is "
				  "kept",
				  disk->target, disk->top->path);
}

static uint64_t freed_bytes(const struct revert *r)
{
	uint64_t bytes = 0;
	for (unsigned i = 0; i <= count_newer(r); i++)
		bytes += r->snapshot[i].bytes;
	return bytes;
}

static enum exit_code check(struct revert *r)
{
	struct job *job = &r->job;
	const struct vt_unitconf *conf = &job->conf;
	struct vt_fail fail = {};
	struct snapshot_revert plan;
	RECORDS_AUTO struct records *records = records_of_unit(conf, conf->directory, job->conn);
	if (snapshot_check_no_libvirt_snapshots(job, &r->line) != EX_DONE)
		return EX_FAILED;
	if (snapshot_plan_revert(records, conf, r->snapshot->name, &plan, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	for (const char **overlay = plan.given_up; *overlay; overlay++)
		if (vm_check_no_dependent(job->conn, conf, *overlay, &fail) < 0)
			return job_fail(job, "%s, which this would delete", fail.text);
	const struct room_need need = {conf, "the revert", NEEDED_BYTES, NEEDED_BYTES};
	if (freed_bytes(r) < NEEDED_BYTES && room_check(job, &need) != EX_DONE)
		return EX_FAILED;
	if (job_resumed_phase(job) != VT_REVERT_REPLACING &&
	    !job_could_start(job, job->unit, job->self, plan.xml))
		return job_fail(job,
				"the VM would not start from the snapshot: %s. If that is about a "
				"disk or a device which you no longer need, remove it from "
				"%s/" SNAPSHOT_DEFINITION " on %s",
				job->output, plan.folder, job->self);
	if (r->yes)
		print_newer(r);
	print_added_disks(job, records, &plan);
	return EX_DONE;
}

/* ---- the change ------------------------------------------------------------------------------ */

/* Ends the VM by force: the guest may be broken, and its further writes are discarded anyway. */
static enum exit_code switch_off(struct job *job)
{
	struct vt_fail fail = {};
	if (job_resumed_phase(job) != VT_REVERT_REPLACING &&
	    job_phase(job, VT_REVERT_STOPPING) != EX_DONE)
		return EX_FAILED;
	int rc = pacemaker_enable(job->vm.id, false, &fail);
	if (job_finish_cluster_change(job, rc, &fail) != EX_DONE)
		return EX_FAILED;
	job_try(job, JOB_CALL_MS, VIRSH("destroy", "--domain", VM_DOMAIN_OF_UNIT(&job->conf)));
	return job_start_or_stop_vm(job, JOB_OFF);
}

static enum exit_code replace_files(struct job *job, const char *name)
{
	struct vt_fail fail = {};
	struct snapshot_revert plan;
	const struct vt_unitconf *conf = &job->conf;
	if (job_enter_with_vm_off(job, VT_REVERT_REPLACING) != EX_DONE)
		return EX_FAILED;
	RECORDS_AUTO struct records *records = records_of_unit(conf, conf->directory, job->conn);
	if (records_lock(records, LOCK_MS, &fail) < 0 ||
	    snapshot_plan_revert(records, conf, name, &plan, &fail) < 0 ||
	    snapshot_give_up(&plan, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	/* A full disk had no room for the record until now. */
	if (!job_record_has_mixed_files(conf->directory) &&
	    job_phase(job, VT_REVERT_REPLACING) != EX_DONE)
		return EX_FAILED;
	if (snapshot_revert(records, &plan, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

static void report(struct revert *r)
{
	char when[VT_PAST_TEXT], title[VT_SNAPSHOT_TEXT], deletion[VT_SNAPSHOT_TEXT];
	const struct job *job = &r->job;
	r->line.count -= count_newer(r);
	vt_snapshot_title(&r->line, r->snapshot, title);
	vt_past_text(r->snapshot->time, 0, when); /* without its age, which a log would outlive */
	vt_unit_log_add(VT_UNIT_LOG(job->unit),
			VT_WORD("the VM is reverted to its %s of %s", title, when));
	job_print(job, "is as it was at its %s of %s. The snapshot stays until you run `%s`", title,
		  when, vt_snapshot_deletion(&r->line, r->snapshot, job->unit, deletion));
}

static enum exit_code revert(void *ctx)
{
	struct revert *r = ctx;
	struct job *job = &r->job;
	const struct vt_snapshots confirmed = r->line;
	if (need_snapshot(r) != EX_DONE)
		return EX_FAILED;
	if (confirmed.count && !vt_snapshots_same(&confirmed, &r->line))
		return job_fail(job, "its snapshots have changed meanwhile; try again");
	/* The snapshot of a revert that has come so far is the newest. */
	bool is_done = job_resumed_phase(job) == VT_REVERT_STARTING && count_newer(r) == 0;
	if (!is_done && (check(r) != EX_DONE || switch_off(job) != EX_DONE ||
			 replace_files(job, r->snapshot->name) != EX_DONE))
		return EX_FAILED;
	report(r);
	return job_start_again(job, VT_REVERT_STARTING);
}

enum exit_code revert_command(const struct vt_call *call)
{
	struct revert r = {.yes = vt_given(call, "yes"), .name = call->argument[1]};
	if (snapshot_check_name(r.name) != EX_DONE)
		return EX_BAD_USAGE;
	return gate_run(&r.job, call,
			&(struct job_plan){VT_JOB_REVERT, .ask = ask, .steps = revert, .ctx = &r});
}

const char revert_help[] =
    "Usage: vmtwin revert UNIT [NAME] [--yes]\n\n"
    "Takes the VM back to the snapshot NAME, or to its newest: disks, definition, NVRAM and TPM.\n"
    "All that it has written since is lost, and so are all newer snapshots. A running VM is\n"
    "switched off for that, and started again. The snapshot itself stays.\n\n"
    "  --yes   do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 4 no such\n"
    "unit, 64 wrong usage.\n";
