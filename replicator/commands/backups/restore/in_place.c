// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Restores a backup into the VM's own unit. The VM keeps running until the backup is fetched and
 * checked.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/domain_files.h"
#include "base/os/replace.h"
#include "base/report/unit_log.h"
#include "base/report/task.h"
#include "base/unit_paths.h"
#include "vm/files/file.h"
#include "vm/running/qemu_proc.h"
#include "commands/job/may_stop.h"
#include "commands/backups/restore/restore.h"
#include "base/paths.h"
#include "vm/inventory/edits.h"
#include "vm/running/connect.h"

#define LOCK_MS 30000

struct place {
	struct restore *r;
	struct job *job;
	struct vt_unitconf conf;
	struct pacemaker_resource vm;
	char primary[VT_HOST_NAME_MAX + 1];
	enum { FETCH, SWAP, START } step; /* with which this run begins */
};

/*
 * Finds the primary, and the step with which to begin. Both hosts have the marks in their stores.
 */
static enum exit_code inspect_unit(struct place *p)
{
	struct restore *r = p->r;
	struct status_overview overview;
	struct restore_mark old = {.starts = false};
	const struct pacemaker_resource *vm;
	enum exit_code code = job_find_vm(p->job, r->unit, &p->conf, &vm);
	if (code != EX_DONE)
		return code;
	p->vm = *vm;
	if (p->conf.drbd)
		return job_fail(p->job, "it is on DRBD; restore it as a new VM with --as NAME");
	const struct status_unit *unit = job_overview(&overview, r->unit);
	const struct status_host *h = unit ? &unit->host[!status_is_primary(&unit->host[0])] : NULL;
	if (!h || !status_is_primary(h))
		return job_fail(p->job,
				"no host can write its files now; see `vmtwin status %s`, or "
				"restore it as a new VM with --as NAME",
				r->unit);
	snprintf(p->primary, sizeof p->primary, "%s", h->name);
	const char *files = VT_WORD("%s/data", p->conf.store);
	bool half = restore_mark_read(&old, files, VM_RESTORING);
	bool done = !half && restore_mark_read(&old, files, VM_RESTORED);
	if (half && restore_can_resume(files))
		p->step = SWAP;
	else if (done && old.starts && restore_is_same(r, &old))
		p->step = START;
	else
		p->step = FETCH;
	if (p->step == SWAP && !restore_is_same(r, &old))
		return job_fail(p->job, "the restore of %s is half done; first finish it with `%s`",
				old.source, VT_SHELL("vmtwin", "restore", r->unit));
	if (p->step != FETCH)
		r->mark = old;
	else
		r->mark.starts = old.starts || !vm->disabled;
	return EX_DONE;
}

static enum exit_code ask(const struct place *p)
{
	struct restore *r = p->r;
	if (!r->yes)
		job_print(p->job,
			  "%s will replace the VM, which %s. Its present files are kept in "
			  "%s/" VM_UNUSED_DIR,
			  r->mark.source,
			  r->mark.starts ? "is shut down for that and then started" : "stays off",
			  p->conf.directory);
	if (p->vm.node[0] && !job_is_relayed())
		job_warn_of_data_loss(p->job, p->primary, r->unit);
	enum exit_code code = r->confirm(r->unit, r->yes);
	r->yes = code == EX_DONE;
	return code;
}

/*
 * A --from outside the unit cannot be relayed: on the other host, that path may be another
 * directory.
 */
static bool can_relay(const struct place *p)
{
	return !p->r->from[0] || vt_path_inside(p->r->from, p->conf.directory);
}

static enum exit_code refuse_relay(const struct place *p)
{
	return job_fail(p->job,
			"the VM's files are written on %s; run the command there, with a copy of "
			"%s, or first run `%s`",
			p->primary, p->r->from, VT_SHELL("vmtwin", "move", p->r->unit));
}

/*
 * Runs the restore on the primary. This host's copy of a mark may be outdated, so --yes is passed
 * only if the person has confirmed.
 */
static enum exit_code relay(const struct place *p)
{
	const struct restore *r = p->r;
	const char *words[6] = {"restore", r->unit}, **next = words + 2;
	if (r->yes)
		*next++ = "--yes";
	if (r->from[0]) {
		next[0] = "--from";
		next[1] = r->from;
	} else {
		next[0] = p->step == FETCH ? r->point.name : r->point_name;
	}
	job_set_interrupt_message("the restore goes on on the other host; see `vmtwin status`");
	return job_relay(p->job, p->primary, words);
}

/*
 * This is checked before the mark is written, because with the mark the present VM would not start
 * either.
 */
static enum exit_code may_replace(struct place *p)
{
	struct vt_fail ignored;
	const char *directory = p->conf.directory;
	char *xml = vm_read_file(VT_WORD("%s/" RESTORE_READY "/%s.xml", directory, p->conf.domain),
				 &ignored, &ignored);
	enum exit_code code = EX_DONE;
	if (xml)
		code = job_may_stop(p->job, &(struct job_stop){p->r->unit, p->r->mark.starts,
							       .backup = xml});
	free(xml);
	if (code != EX_DONE)
		dir_remove_tree(VT_WORD("%s/" VM_RESTORE_WORK, directory), NULL);
	return code;
}

static enum exit_code fetch(struct place *p)
{
	struct restore *r = p->r;
	struct vt_fail fail = {0};
	char kept[DIR_PATH_MAX];
	const char *directory = p->conf.directory;
	struct restore_files files = {.directory = directory};
	memcpy(files.domain, p->conf.domain, sizeof files.domain);
	int rc = dir_make(VT_WORD("%s/" VM_UNUSED_DIR, directory), 0755);
	if (rc < 0)
		return job_fail(p->job, "cannot make %s/" VM_UNUSED_DIR ": %s", directory,
				strerror(-rc));
	/*
	 * An old mark is emptied, because with the newly fetched files it would seem valid again.
	 */
	struct restore_mark old;
	if (restore_mark_read(&old, directory, VM_RESTORING)) {
		rc = vt_put_file(directory, VM_RESTORING, "", 0600);
		if (rc < 0)
			return job_fail(p->job, "cannot write into %s: %s", directory,
					strerror(-rc));
	}
	if (restore_fetch(r, &p->conf, &files, VT_WORD("%s/" VM_RESTORE_WORK, directory),
			  VT_WORD("%s/" RESTORE_READY, directory)) != EX_DONE ||
	    may_replace(p) != EX_DONE)
		return EX_FAILED;
	for (r->mark.begun = time(NULL);
	     access(restore_old_files_path(&r->mark, directory, kept), F_OK) == 0;)
		r->mark.begun++;
	if (restore_mark_write(&r->mark, directory, VM_RESTORING, &fail) < 0)
		return job_fail(p->job, "%s", fail.text);
	return EX_DONE;
}

static enum exit_code swap(struct place *p)
{
	struct vt_fail fail = {0};
	const char *directory = p->conf.directory;
	if (job_start_or_stop_vm(p->job, &p->vm, JOB_OFF) != EX_DONE)
		return job_fail(p->job, "the restore is half done");
	if (qemu_proc_find(p->conf.domain) > 0)
		return job_fail(p->job, "the VM still runs; shut it down with `%s`",
				VT_SHELL("virsh", "shutdown", VT_DOMAIN_HERE(p->conf.domain)));
	unlink(VT_WORD("%s/" VM_RESTORED, directory));
	if (tree_check_unused_by_others(directory, p->conf.domain, &fail) < 0 ||
	    restore_swap(&p->r->mark, directory, &fail) < 0)
		return job_fail(p->job, "%s", fail.text);
	return EX_DONE;
}

/* A person may edit the VM next. Its start does this too. */
static void give_to_libvirt(const struct place *p)
{
	struct vt_fail ignored;
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	if (!conn)
		return;
	RECORDS_AUTO struct records *r = records_of_unit(&p->conf, p->conf.directory, conn);
	if (records_lock(r, LOCK_MS, &ignored) >= 0)
		records_define(r, conn, &ignored);
	virConnectClose(conn);
}

static enum exit_code finish(struct place *p)
{
	const struct restore *r = p->r;
	char kept[DIR_PATH_MAX];
	const struct pacemaker_resource *vm;
	const char *directory = p->conf.directory;
	dir_remove_tree(VT_WORD("%s/" VM_RESTORE_WORK, directory), NULL);
	restore_old_files_path(&r->mark, directory, kept);
	vt_task_note_restored(r->unit, r->mark.source);
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(r->unit),
					VT_WORD("the VM is restored from %s; its files from before "
						"are in %s",
						r->mark.source, kept));
	job_print(p->job,
		  "is restored from %s. Its files from before are in %s, on both hosts.\n"
		  "  to go back to them: %s\n  to delete them, on the VM's host: %s",
		  r->mark.source, kept, VT_SHELL("vmtwin", "restore", r->unit, "--from", kept),
		  VT_SHELL("rm", "-r", kept));
	job_refresh(p->job);
	enum exit_code code = EX_DONE;
	if (r->mark.starts) {
		code = job_find_vm(p->job, r->unit, &p->conf, &vm);
		if (code != EX_DONE)
			return code;
		p->vm = *vm;
		code = job_start_or_stop_vm(p->job, &p->vm, JOB_RUNS);
	} else {
		give_to_libvirt(p);
		job_print(p->job, "stays off; to start it: %s",
			  VT_SHELL("vmtwin", "start", r->unit));
	}
	if (code == EX_DONE)
		unlink(VT_WORD("%s/" VM_RESTORED, directory));
	return code;
}

/*
 * Pacemaker can move or stop the unit at any time, and its files then turn read-only here. In that
 * case this adds that cause to the error of a step. Returns EX_FAILED.
 */
static enum exit_code report_if_lost(const struct place *p)
{
	struct status_overview overview;
	const struct status_unit *unit = job_overview(&overview, p->r->unit);
	if (!unit || status_is_primary(&unit->host[0]))
		return EX_FAILED;
	return vt_command_error(p->job->cmd, EX_FAILED,
				"%s: %s has lost the unit during the restore, so "
				"its files cannot be written here. When `vmtwin status` shows it "
				"on a host, type the same command again",
				p->r->unit, p->job->self);
}

enum exit_code restore_in_place(struct restore *r)
{
	struct place p = {.r = r, .job = r->job};
	job_set_interrupt_message(JOB_NOT_BEGUN);
	enum exit_code code = inspect_unit(&p);
	if (code != EX_DONE)
		return code;
	bool here = strcmp(p.primary, p.job->self) == 0;
	if (p.step == FETCH && !can_relay(&p) && (!here || job_is_relayed()))
		return refuse_relay(&p);
	if (p.step == FETCH && restore_choose(r) != EX_DONE)
		return EX_FAILED;
	if (r->point.name[0] && !r->point.own && !r->point_name)
		return job_fail(p.job,
				"its newest backup was made by another pair, and may be of another "
				"VM. To take it: `%s`",
				VT_SHELL("vmtwin", "restore", r->unit, r->point.name));
	/* A VM that has kept running since an interrupted restore may have days of new work. */
	if ((p.step == FETCH || (p.step == SWAP && p.vm.node[0])) && ask(&p) != EX_DONE)
		return EX_FAILED;
	if (!here && !job_is_relayed())
		return relay(&p);
	/* A person may have taken long to answer. */
	unsigned planned = p.step;
	if (job_claim(p.job, r->unit) != EX_DONE || job_lock(p.job, r->unit) != EX_DONE)
		return EX_FAILED;
	job_refresh(p.job);
	if (inspect_unit(&p) != EX_DONE)
		return EX_FAILED;
	if (p.step != planned || strcmp(p.primary, p.job->self) != 0)
		return job_fail(p.job, "the unit has moved or changed meanwhile; try again");
	r->task = vt_task_begin(r->unit, VT_TASK_RESTORE);
	if (p.step != FETCH)
		job_print(p.job, "finishing the restore of %s", r->mark.source);
	else if (fetch(&p) != EX_DONE)
		return report_if_lost(&p);
	job_begin_change(p.job);
	if (p.step != START && swap(&p) != EX_DONE)
		return report_if_lost(&p);
	return finish(&p);
}
