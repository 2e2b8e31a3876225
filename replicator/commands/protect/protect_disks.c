// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/protect/protect_disks.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/domain_files.h"
#include "base/text/shell.h"
#include "vm/disks/disks.h"
#include "vm/disks/volume.h"
#include "vm/job/old_marks.h"
#include "vm/running/dirty_layer.h"
#include "vm/running/domain.h"
#include "commands/job/copy_disk.h"
#include "commands/job/phase.h"
#include "commands/job/room.h"
#include "commands/job/rules.h"

#define SMALL_BYTES (1ull << 30) /* so much more space is worth a shorter outage */

struct vm_at_hand {
	struct job *job;
	struct adopted_vm vm;
	struct def_vm defined, live; /* live is not valid if the VM is off */
};

static enum exit_code open_vm(struct vm_at_hand *v, struct job *job)
{
	struct vt_fail fail = {};
	*v = (struct vm_at_hand){.job = job, .vm.only_planned = true};
	if (adopt_vm_open(&v->vm, VT_LIBVIRT_URI, job->subject, &fail) < 0)
		return job_fail(job, "%s", fail.text);
	bool runs = virDomainIsActive(v->vm.dom) != 0;
	v->defined = def_query(v->vm.dom, VIR_DOMAIN_XML_INACTIVE);
	if (runs)
		v->live = def_query(v->vm.dom, 0);
	else
		v->live = def_read(NULL);
	if (!v->defined.valid || (runs && !v->live.valid))
		return job_fail(job, "libvirt does not return the VM's definition: %s",
				virGetLastErrorMessage());
	return EX_DONE;
}

static enum exit_code close_vm(struct vm_at_hand *v, enum exit_code code)
{
	def_free(&v->defined);
	def_free(&v->live);
	adopt_vm_close(&v->vm);
	return code;
}

static const char *format_of(const struct def_disk *disk)
{
	return disk ? disk->image.format : "";
}

/* ---- one copy -------------------------------------------------------------------------------- */

/* Between the switch and the new definition, libvirt might start the VM from the outdated disk. */
static void defer_signals(int how)
{
	sigset_t set;
	sigemptyset(&set);
	sigaddset(&set, SIGINT);
	sigaddset(&set, SIGTERM);
	sigaddset(&set, SIGHUP);
	sigprocmask(how, &set, NULL);
}

static int record_copy(struct job *job, const struct copy_disk *c, enum vt_job_phase phase,
		       struct vt_fail *why)
{
	struct job_record *record = &job->record;
	vm_uuid(c->dom, record->uuid);
	g_strlcpy(record->disk, c->target, sizeof record->disk);
	g_strlcpy(record->image, c->to, sizeof record->image);
	return job_try_phase(job, phase, why);
}

static int record_switch(struct job *job, const struct copy_disk *c, struct vt_fail *why)
{
	char dir[DIR_PATH_MAX];
	defer_signals(SIG_BLOCK);
	dir_parent(dir, c->to);
	int rc = dir_flush(dir);
	if (rc < 0)
		return vt_fail(why, rc, "cannot flush %s: %s", dir, strerror(-rc));
	return record_copy(job, c, VT_PROTECT_SWITCHING, why);
}

static enum exit_code forget(struct job *job, const struct copy_disk *c)
{
	char uuid[VT_UUID_TEXT];
	job_old_copy_remove(vm_uuid(c->dom, uuid));
	job->record.image[0] = job->record.uuid[0] = job->record.disk[0] = '\0';
	job_end_record(job, EX_DONE);
	return EX_DONE;
}

/*
 * Enters the copy in the VM's definition. The definition is read again, because a person may have
 * changed it during a copy of hours.
 */
static enum exit_code define(struct vm_at_hand *v, const struct copy_disk *c)
{
	DEF_AUTO struct def_vm def =
	    def_query(c->dom, VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE);
	const struct def_disk *disk = def_disk(&def, c->target);
	if (disk)
		vm_disks_set_image(disk->image.node, c->to, c->format);
	g_autofree char *xml = NULL;
	if (def.valid)
		xml = vm_disks_format_xml(def.doc);
	virDomainPtr dom = NULL;
	if (xml)
		dom = virDomainDefineXML(v->vm.conn, xml);
	v->job->changed = true;
	if (!dom)
		return job_fail(v->job,
				"disk %s is %s now, but libvirt does not accept that as the "
				"definition: %s. Do not restart the VM yet, because it would use "
				"its outdated disk",
				c->target, c->to, virGetLastErrorMessage());
	virDomainFree(dom);
	dir_flush(VT_DEFINED_DIR);
	job_print(v->job, "disk %s is %s now; the original is outdated, and stays as it is",
		  c->target, c->to);
	return forget(v->job, c);
}

static enum exit_code copy_and_define(struct vm_at_hand *v, struct copy_disk *c)
{
	c->before_switch = record_switch;
	enum exit_code code = copy_disk_live(v->job, c);
	if (code == EX_DONE)
		code = define(v, c);
	else if (access(c->to, F_OK) != 0)
		forget(v->job, c);
	else
		v->job->changed = true; /* so the record stays */
	defer_signals(SIG_UNBLOCK);
	return code;
}

/* ---- after an interruption ------------------------------------------------------------------- */

/* Searches the whole backing chain, because a person may have taken a snapshot since. */
static bool has_below(const struct def_disk *disk, const char *path)
{
	const struct def_image *image = disk ? &disk->image : NULL;
	while (image && strcmp(image->file, path) != 0)
		image = image->below;
	return image;
}

/* The record is written before the switch, so it does not prove that the VM ever wrote to the copy.
 */
static enum exit_code ask_which(const struct vm_at_hand *v, const struct copy_disk *c)
{
	const struct def_disk *live = def_disk(&v->live, c->target);
	const char *state;
	if (has_below(live, c->to))
		state = "The VM runs on a snapshot of the copy, which its definition lacks";
	else if (live)
		state = "The VM runs on the original, so the copy lacks its latest writes";
	else
		state = "The VM has stopped since, and either may have its latest writes";
	return job_fail(v->job,
			"an earlier run was interrupted while disk %s switched to its copy %s. %s. "
			"To keep the original, move the copy away; to keep the copy, enter it, or "
			"its snapshot, with `%s`. Then run this command again",
			c->target, c->to, state,
			VT_SHELL("virsh", "edit", VT_DOMAIN_HERE(v->job->subject)));
}

static enum exit_code resume(struct vm_at_hand *v, const struct job_record *record)
{
	const char *to = record->image;
	const struct def_disk *defined = def_disk(&v->defined, record->disk);
	const struct def_disk *live = def_disk(&v->live, record->disk);
	struct copy_disk c = {.dom = v->vm.dom,
			      .target = record->disk,
			      .to = to,
			      .format = format_of(live),
			      .begun = true};
	bool switching = record->job.phase == VT_PROTECT_SWITCHING;
	const struct protect_copy_facts facts = {
	    .exists = access(to, F_OK) == 0,
	    .switching = switching || has_below(live, to),
	    .defined = has_below(defined, to),
	    .in_use = live && strcmp(live->image.file, to) == 0,
	    .being_made = live && strcmp(live->mirror.file, to) == 0,
	};
	switch (protect_copy_decide(&facts)) {
	case COPY_GO_ON:
		return copy_and_define(v, &c);
	case COPY_DEFINE:
		return define(v, &c);
	case COPY_REMOVE:
		if (unlink(to) < 0)
			return job_fail(v->job, "cannot remove the partial copy %s: %s", to,
					strerror(errno));
		job_print(v->job, "the partial copy %s of an interrupted run was removed", to);
		return forget(v->job, &c);
	case COPY_FORGET:
		return forget(v->job, &c);
	case COPY_ASK:
		break;
	}
	return ask_which(v, &c);
}

/* A run that has named the unit differently has its record under that name. */
static enum exit_code resume_own(struct vm_at_hand *v)
{
	char uuid[VT_UUID_TEXT];
	struct job_record copy, own;
	if (!job_record_find_copy(&copy, vm_uuid(v->vm.dom, uuid)))
		return EX_DONE;
	job_record_find(&own, v->job->unit, NULL);
	if (!vt_job_is_old_mark(&copy.job) && strcmp(own.uuid, uuid) != 0)
		return job_fail(v->job,
				"an earlier run has begun to copy disk %s; finish it with `%s`",
				copy.disk, copy.job.command);
	return resume(v, &copy);
}

enum exit_code protect_disks_resume(struct job *job)
{
	struct vm_at_hand v;
	enum exit_code code = open_vm(&v, job);
	if (code == EX_DONE)
		code = resume_own(&v);
	return close_vm(&v, code);
}

/* ---- which disks ----------------------------------------------------------------------------- */

/* Returns the running VM's disk that writes to this image, or NULL if there is none. */
static const struct def_disk *find_live(const struct vm_at_hand *v, const struct adopt_disk *disk)
{
	struct vt_walk walk = vt_layers_of(&v->live, vt_disks_with_volumes(v->vm.conn, "", ""));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (vt_layer_is_top(l) && l->disk->lasting &&
		    strcmp(l->target, disk->target) == 0 && strcmp(l->path, disk->path) == 0)
			return l->disk;
	return NULL;
}

static struct copy_disk copy_of(const struct vm_at_hand *v, const struct adopt_disk *disk)
{
	const char *format = format_of(def_disk(&v->live, disk->target));
	return (struct copy_disk){.dom = v->vm.dom,
				  .target = disk->target,
				  .source = disk->path,
				  .source_format = format,
				  .format = format};
}

static bool has_dirty_layer(const struct vm_at_hand *v)
{
	struct vt_fail ignored = {};
	return vm_check_no_dirty_layer(v->job->subject, v->live.name,
				       vt_disks_with_volumes(v->vm.conn, "", ""), &ignored) < 0;
}

/*
 * Returns why the disk cannot be copied live: QEMU copies only what the guest sees now. Returns
 * NULL if it can, and then *bytes is the size of the copy.
 */
static const char *why_not_live(struct vm_at_hand *v, const struct adopt_disk *disk,
				uint64_t *bytes)
{
	const struct def_disk *live = find_live(v, disk);
	const struct copy_disk c = copy_of(v, disk);
	bool qcow2 = strcmp(c.format, "qcow2") == 0;
	if (!live)
		return "the running VM does not write to it";
	if ((!qcow2 && strcmp(c.format, "raw") != 0) || live->encrypted || live->image.sliced)
		return "it is not a plain image of raw or qcow2";
	if (has_dirty_layer(v))
		return "a crash has left an image dirty, and a live copy would end its QEMU";
	if (virDomainSnapshotNum(c.dom, 0) != 0 ||
	    virDomainListAllCheckpoints(c.dom, NULL, 0) > 0 ||
	    (qcow2 && (job_read(v->job, JOB_CALL_MS,
				ARGV(QEMU_IMG, "snapshot", "-l", "-U", disk->path)) != 0 ||
		       v->job->output[0])))
		return "a live copy would lose snapshots or checkpoints";
	*bytes = copy_disk_bytes(v->job, &c, true);
	return *bytes > 2 * disk->bytes + SMALL_BYTES ? "a live copy would take much more space"
						      : NULL;
}

enum exit_code protect_disks_check(struct job *job, const struct adopt_outline *outline)
{
	struct vm_at_hand v;
	struct room_need need = {&outline->conf, "the VM", outline->copied_bytes,
				 outline->all_bytes};
	enum exit_code code = open_vm(&v, job);
	for (unsigned i = 0; code == EX_DONE && v.live.valid && i < outline->disks; i++) {
		const struct adopt_disk *disk = &outline->disk[i];
		uint64_t bytes = 0;
		const char *why = why_not_live(&v, disk, &bytes);
		uint64_t more = !why && bytes > disk->bytes ? bytes - disk->bytes : 0;
		printf("  disk %s is copied while the VM %s%s\n", disk->target,
		       why ? "is off, because " : "runs", why ? why : "");
		need.here_bytes += more;
		need.there_bytes += more;
	}
	if (code == EX_DONE)
		code = room_check(job, &need);
	return close_vm(&v, code);
}

/*
 * Chooses an unused path for the copy. It is in the VM's directory or beside it, so that a later
 * plan chooses the same directory.
 */
static enum exit_code name_copy(const struct job *job, const struct vt_unitconf *conf,
				const struct copy_disk *c, char to[VT_PATH_MAX])
{
	char place[DIR_PATH_MAX], number[16] = "";
	struct stat st;
	snprintf(place, sizeof place, "%s", conf->directory);
	if (dir_kind(place) == DIR_ABSENT)
		dir_parent(place, conf->directory);
	for (unsigned i = 2;; i++) {
		int len = snprintf(to, VT_PATH_MAX, "%s/%s-%s%s.%s", place, conf->name, c->target,
				   number, c->format);
		int error = 0;
		if (len >= VT_PATH_MAX)
			error = ENAMETOOLONG;
		else if (lstat(to, &st) < 0)
			error = errno;
		if (error == ENOENT)
			return EX_DONE;
		if (error)
			return job_fail(job, "%s: %s", to, strerror(error));
		snprintf(number, sizeof number, "-%u", i);
	}
}

static enum exit_code begin(struct vm_at_hand *v, const struct vt_unitconf *conf,
			    const struct adopt_disk *disk)
{
	char to[VT_PATH_MAX];
	struct vt_fail fail = {};
	struct copy_disk c = copy_of(v, disk);
	c.to = to;
	if (name_copy(v->job, conf, &c, to) != EX_DONE)
		return EX_FAILED;
	if (record_copy(v->job, &c, VT_PROTECT_COPYING, &fail) < 0)
		return job_fail(v->job, "%s", fail.text);
	return copy_and_define(v, &c);
}

enum exit_code protect_disks_copy(struct job *job, const struct adopt_outline *outline)
{
	struct vm_at_hand v;
	enum exit_code code = open_vm(&v, job);
	for (unsigned i = 0; code == EX_DONE && v.live.valid && i < outline->disks; i++)
		if (!why_not_live(&v, &outline->disk[i], &(uint64_t){0}))
			code = begin(&v, &outline->conf, &outline->disk[i]);
	return close_vm(&v, code);
}
