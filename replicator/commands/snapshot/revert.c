// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin revert: switches a VM off, and takes its files back to its snapshot
 * (vm/snapshot/revert.h). Meanwhile the mark of a restore keeps both hosts from starting it.
 */
#include <errno.h>
#include <libvirt/virterror.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/replace.h"
#include "base/paths.h"
#include "base/report/unit_log.h"
#include "base/unit_paths.h"
#include "cluster/pacemaker/change.h"
#include "commands/job/ask.h"
#include "commands/job/may_stop.h"
#include "commands/job/mover.h"
#include "commands/job/room.h"
#include "commands/snapshot/snapshot.h"
#include "vm/disks/dependents.h"
#include "vm/running/qemu_proc.h"
#include "vm/disks/restoring.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "vm/unit/dirs.h"
#include "vm/unit/tree.h"
#include "vm/inventory/edits.h"
#include "vm/snapshot/revert.h"

/* This file in SNAPSHOT_DIR means that a revert has stopped the VM, and must start it again. */
#define STARTS "starts"
#define NEEDED_BYTES (4u << 20) /* the old overlays are freed at once */
#define LOCK_MS 30000

struct revert {
	struct job job; /* its subject is the unit */
	bool yes;
	struct vt_unitconf conf;
	struct pacemaker_resource vm;
	char primary[VT_HOST_NAME_MAX + 1];
	char files[DIR_PATH_MAX]; /* this host's copy of the unit */
	struct vt_snapshot snapshot;
	bool half_done, starts;
	virConnectPtr conn;
};

static const char *in_snapshot(const char *files, const char *name, char out[DIR_PATH_MAX])
{
	dir_join(out, files, VT_WORD(SNAPSHOT_DIR "/%s", name));
	return out;
}

/* ---- what there is --------------------------------------------------------------------------- */

static enum exit_code inspect_unit(struct revert *r)
{
	char path[DIR_PATH_MAX];
	struct job *job = &r->job;
	const struct pacemaker_resource *vm;
	enum exit_code code = job_find_vm(job, job->subject, &r->conf, &vm);
	if (code != EX_DONE)
		return code;
	r->vm = *vm;
	if (r->conf.drbd)
		return job_fail(job, "it is on DRBD, and so has no snapshot");
	if (job_find_primary(job, r->primary) != EX_DONE)
		return EX_FAILED;
	dir_join(r->files, r->conf.store, "data");
	const char *unfinished = vm_unfinished_job(r->files);
	r->half_done = unfinished && strcmp(unfinished, "revert") == 0;
	r->snapshot = snapshot_of(&r->conf, r->files);
	r->starts = !vm->disabled || access(in_snapshot(r->files, STARTS, path), F_OK) == 0;
	if (unfinished && !r->half_done)
		return job_fail(job, "its restore is half done; to finish it, run `%s`",
				VT_SHELL("vmtwin", "restore", job->subject));
	if (r->snapshot.unfinished)
		return job_fail(job,
				"its snapshot is half made or half deleted, so there is no way "
				"back to it. Unless a command is still at it, run `%s`",
				VT_SHELL("vmtwin", "snapshot", job->subject, "--delete"));
	if (!r->snapshot.time)
		return job_fail(job, "it has no snapshot. To go back to a backup, see `%s`",
				VT_SHELL("vmtwin", "backup", "--list", job->subject));
	return EX_DONE;
}

static enum exit_code ask(struct revert *r)
{
	char when[VT_PAST_TEXT];
	if (!r->yes)
		job_print(&r->job,
			  "goes back to its snapshot of %s. %s All that it has written since then "
			  "is LOST.",
			  vt_past_text(r->snapshot.time, time(NULL), when),
			  r->starts ? "The VM is switched off for that, and then started."
				    : "The VM stays off.");
	return ask_confirmation(r->job.subject, r->yes);
}

static void print_added_disks(const struct revert *r, const struct records *records,
			      const struct snapshot_revert *plan)
{
	DEF_AUTO struct def_vm def = def_read(plan->xml);
	const struct inventory_want *wants = records_wants(records, &def);
	for (const struct inventory_disk *disk = records->inventory->disks; disk; disk = disk->next)
		if (disk->attached && !inventory_is_wanted(wants, disk->top->path) &&
		    !g_strv_contains(plan->given_up, disk->top->path))
			job_print(&r->job,
				  "the snapshot does not have today's disk %s. Its image %s is "
				  "kept",
				  disk->target, disk->top->path);
}

static enum exit_code check(struct revert *r)
{
	char path[DIR_PATH_MAX];
	struct job *job = &r->job;
	struct vt_fail fail = {0};
	struct snapshot_revert plan;
	RECORDS_AUTO struct records *records =
	    records_of_unit(&r->conf, r->conf.directory, r->conn);
	if (snapshot_check_no_libvirt_snapshots(job, &r->conf, r->conf.directory) != EX_DONE)
		return EX_FAILED;
	if (snapshot_plan_revert(records, &r->conf, &plan, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	for (const char **overlay = plan.given_up; *overlay; overlay++)
		if (vm_check_no_dependent(r->conn, &r->conf, *overlay, &fail) < 0)
			return job_fail(job, "%s, which this would delete", fail.text);
	const struct room_need need = {&r->conf, "the revert", NEEDED_BYTES, NEEDED_BYTES};
	bool frees_needed_space = r->snapshot.bytes >= NEEDED_BYTES;
	if (!frees_needed_space && room_check(job, &need) != EX_DONE)
		return EX_FAILED;
	if (!r->half_done && !job_could_start(job, job->subject, job->self, plan.xml))
		return job_fail(job,
				"the VM would not start from the snapshot: %s. If that is about a "
				"disk or a device which you no longer need, remove it from %s on "
				"%s",
				job->output,
				in_snapshot(r->conf.directory, SNAPSHOT_DEFINITION, path),
				job->self);
	print_added_disks(r, records, &plan);
	return EX_DONE;
}

/* ---- the change ------------------------------------------------------------------------------ */

/* Ends the VM by force: the guest may be broken, and its further writes are discarded anyway. */
static enum exit_code switch_off(struct revert *r)
{
	struct job *job = &r->job;
	struct vt_fail fail = {0};
	const char *folder = VT_WORD("%s/" SNAPSHOT_DIR, r->conf.directory);
	int rc = 0;
	if (r->starts)
		rc = vt_put_file(folder, STARTS, "", 0600);
	if (rc < 0)
		return job_fail(job, "cannot write into %s: %s", folder, strerror(-rc));
	job_begin_change(job);
	rc = pacemaker_enable(r->vm.id, false, &fail);
	if (job_finish_cluster_change(job, rc, &fail) != EX_DONE)
		return EX_FAILED;
	job_try(job, JOB_CALL_MS, VIRSH("destroy", "--domain", VM_DOMAIN_OF_UNIT(&r->conf)));
	if (job_start_or_stop_vm(job, &r->vm, JOB_OFF) != EX_DONE)
		return EX_FAILED;
	if (qemu_proc_find(r->conf.domain) > 0)
		return job_fail(job, "the VM still runs; end it with `%s`",
				VT_SHELL("virsh", "destroy", VT_DOMAIN_HERE(r->conf.domain)));
	if (tree_check_unused_by_others(r->conf.directory, r->conf.domain, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	return EX_DONE;
}

/* libvirt gets the definition at once, because a person may edit the VM next. Its start does too.
 */
static int replace_files(const struct revert *r, struct vt_fail *fail)
{
	struct vt_fail ignored;
	struct snapshot_revert plan;
	RECORDS_AUTO struct records *records =
	    records_of_unit(&r->conf, r->conf.directory, r->conn);
	if (records_lock(records, LOCK_MS, fail) < 0 ||
	    snapshot_plan_revert(records, &r->conf, &plan, fail) < 0 ||
	    snapshot_revert(records, &plan, fail) < 0)
		return fail->code;
	records_define(records, r->conn, &ignored);
	return 0;
}

static enum exit_code put_mark(struct revert *r)
{
	int rc = vt_put_file(r->conf.directory, VM_RESTORING, VM_REVERT_MARK, 0600);
	if (rc < 0)
		return job_fail(&r->job, "cannot write into %s: %s", r->conf.directory,
				strerror(-rc));
	return EX_DONE;
}

static enum exit_code remove_mark(struct revert *r)
{
	const char *mark = VT_WORD("%s/" VM_RESTORING, r->conf.directory);
	int rc;
	if (unlink(mark) == 0)
		rc = dir_flush(r->conf.directory);
	else
		rc = -errno;
	if (rc < 0)
		return job_fail(&r->job, "cannot delete %s: %s", mark, strerror(-rc));
	return EX_DONE;
}

/* A start that was ordered just before the mark was made may not have seen it. */
static bool is_still_off(struct revert *r)
{
	const struct pacemaker_resource *vm;
	if (!job_refresh(&r->job) || job_find_vm(&r->job, r->job.subject, &r->conf, &vm) != EX_DONE)
		return false;
	return vm->disabled && !vm->node[0] && qemu_proc_find(r->conf.domain) <= 0;
}

static enum exit_code replace_under_mark(struct revert *r)
{
	struct vt_fail fail = {0};
	if (put_mark(r) != EX_DONE)
		return EX_FAILED;
	if (!is_still_off(r)) {
		if (!r->half_done)
			remove_mark(r);
		return job_fail(&r->job, "somebody may have started the VM meanwhile");
	}
	if (replace_files(r, &fail) < 0)
		return job_fail(&r->job, "%s", fail.text);
	return remove_mark(r);
}

static enum exit_code finish(struct revert *r)
{
	char when[VT_PAST_TEXT], path[DIR_PATH_MAX];
	struct job *job = &r->job;
	const struct pacemaker_resource *vm;
	vt_past_text(r->snapshot.time, 0, when); /* without its age, which a log would outlive */
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(job->subject),
					VT_WORD("the VM is reverted to its snapshot of %s", when));
	job_print(job, "is as it was at its snapshot of %s. The snapshot stays until you run `%s`",
		  when, VT_SHELL("vmtwin", "snapshot", job->subject, "--delete"));
	mover_refresh(job->subject);
	if (!r->starts) {
		job_print(job, "stays off; to start it: %s",
			  VT_SHELL("vmtwin", "start", job->subject));
		return EX_DONE;
	}
	job_refresh(job);
	if (job_find_vm(job, job->subject, &r->conf, &vm) != EX_DONE)
		return EX_FAILED;
	r->vm = *vm;
	enum exit_code code = job_start_or_stop_vm(job, &r->vm, JOB_RUNS);
	if (code == EX_DONE)
		unlink(in_snapshot(r->conf.directory, STARTS, path));
	return code;
}

static enum exit_code revert(struct revert *r)
{
	struct job *job = &r->job;
	job_set_interrupt_message(JOB_NOT_BEGUN);
	enum exit_code code = inspect_unit(r);
	if (code != EX_DONE)
		return code;
	const int64_t confirmed = r->snapshot.time;
	if (ask(r) != EX_DONE)
		return EX_FAILED;
	if (strcmp(r->primary, job->self) != 0 && !job_is_relayed()) {
		job_set_interrupt_message(
		    "the revert goes on on the other host; see `vmtwin status`");
		return job_relay(job, r->primary, ARGV("revert", "--yes", "--", job->subject));
	}
	if (job_claim(job, job->subject) != EX_DONE || job_lock(job, job->subject) != EX_DONE)
		return EX_FAILED;
	/* A person may have taken long to answer. */
	job_refresh(job);
	if (inspect_unit(r) != EX_DONE)
		return EX_FAILED;
	if (r->snapshot.time != confirmed || strcmp(r->primary, job->self) != 0)
		return job_fail(job, "the unit has moved or changed meanwhile; try again");
	r->conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!r->conn)
		return job_fail(job, "libvirt does not answer: %s", virGetLastErrorMessage());
	if (check(r) != EX_DONE || switch_off(r) != EX_DONE || replace_under_mark(r) != EX_DONE)
		return EX_FAILED;
	return finish(r);
}

enum exit_code revert_command(const struct vt_call *call)
{
	struct revert r = {.job = {.cmd = call->cmd, .subject = call->unit},
			   .yes = vt_given(call, "yes")};
	enum exit_code code = job_begin(&r.job);
	if (code == EX_DONE)
		code = revert(&r);
	if (r.conn)
		virConnectClose(r.conn);
	return job_end(&r.job, code);
}

const char revert_help[] =
    "Usage: vmtwin revert UNIT [--yes]\n\n"
    "Takes the VM back to its snapshot: disks, definition, NVRAM and TPM. All that it has\n"
    "written since is lost. A running VM is switched off for that, and started again. The\n"
    "snapshot stays. If the command was interrupted, run it again.\n\n"
    "  --yes   do not ask; for scripts\n\n"
    "Exit codes: 0 done, 1 refused, not confirmed or failed, 3 vmtwind does not run, 4 no such\n"
    "unit, 64 wrong usage.\n";
