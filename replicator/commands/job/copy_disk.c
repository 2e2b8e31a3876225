// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/copy_disk.h"

#include <errno.h>
#include <inttypes.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/text/xml.h"
#include "vm/definition/definition.h"
#include "vm/disks/restoring.h"
#include "vm/files/file.h"
#include "vm/files/image.h"
#include "vm/inventory/records.h"
#include "vm/running/domain.h"
#include "vm/running/qemu_proc.h"
#include "vm/unit/apparmor.h"
#include "vm/unit/dirs.h"

#define POLL_MS 500
#define STUCK_MINUTES 30 /* the copy fails if what is left to copy has not shrunk for so long */
#define QEMU_FILLS_HOLES 9001000 /* 9.1 */

/* The state of the running VM's disk, as libvirt reports it. */
struct seen {
	bool known;    /* libvirt has answered, and the VM has the disk */
	bool copying;  /* a block job has a copy of it */
	bool ready;    /* that copy is whole */
	bool switched; /* the VM uses the new file */
	bool discards;
};

static struct seen query_disk(const struct copy_disk *c)
{
	DEF_AUTO struct def_vm def = def_query(c->dom, 0);
	const struct def_disk *disk = def_disk(&def, c->target);
	if (!disk)
		return (struct seen){.known = false};
	return (struct seen){.known = true,
			     .copying = disk->mirror.node,
			     .ready = disk->mirror_ready,
			     .switched = strcmp(disk->image.file, c->to) == 0,
			     .discards = disk->discards};
}

/* ---- its size -------------------------------------------------------------------------------- */

/* Measures the disk as a qcow2 image, because qemu-img counts the holes of a raw one. */
static bool measure(struct job *job, const struct copy_disk *c, uint64_t *bytes)
{
	return c->source[0] == '/' &&
	       job_try(job, JOB_CALL_MS,
		       ARGV(QEMU_IMG, "measure", "-U", "-f", c->source_format, "-O", "qcow2",
			    c->source)) == 0 &&
	       sscanf(job->output, "required size: %" SCNu64, bytes) == 1;
}

/* Newer QEMUs leave holes in a raw copy only if the disk may discard. */
static bool fills_holes(const struct copy_disk *c)
{
	unsigned long version = 0;
	virConnectGetVersion(virDomainGetConnect(c->dom), &version);
	return version >= QEMU_FILLS_HOLES && !query_disk(c).discards;
}

uint64_t copy_disk_bytes(struct job *job, const struct copy_disk *copy, bool live)
{
	virDomainBlockInfo info = {};
	uint64_t bytes;
	bool known = virDomainGetBlockInfo(copy->dom, copy->target, &info, 0) == 0;
	if (known && live && copy->shallow)
		return info.physical;
	if (known && live && strcmp(copy->format, "raw") == 0 && fills_holes(copy))
		return info.capacity;
	if (!measure(job, copy, &bytes))
		return info.capacity;
	/* QEMU also copies the unused clusters of a preallocated image. A unit leaves them out. */
	uint64_t stored = 0;
	if (live && !copy->in_unit)
		stored = image_stored_bytes(copy->source);
	return MAX(bytes, stored);
}

/* ---- a disk that the guest uses -------------------------------------------------------------- */

static int libvirt_fails(struct vt_fail *why, const char *doing)
{
	return vt_fail(why, -EIO, "libvirt does not %s: %s", doing, virGetLastErrorMessage());
}

/* Otherwise libvirt makes the file. */
static bool is_prepared(const struct copy_disk *c)
{
	return c->in_unit && !c->shallow && strcmp(c->format, "qcow2") == 0;
}

static enum exit_code prepare(struct job *job, const struct copy_disk *c)
{
	virDomainBlockInfo info;
	if (virDomainGetBlockInfo(c->dom, c->target, &info, 0) < 0)
		return job_fail(job, "libvirt does not tell the size of disk %s: %s", c->target,
				virGetLastErrorMessage());
	if (image_create(job, c->to, info.capacity) != EX_DONE)
		return EX_FAILED;
	if (setxattr(c->to, VT_COPY_ATTRIBUTE, "", 0, 0) < 0)
		return job_fail(job, "cannot mark %s: %s", c->to, strerror(errno));
	return EX_DONE;
}

static int begin(const struct copy_disk *c, struct vt_fail *why)
{
	char *xml = NULL, uuid[VT_UUID_TEXT];
	pid_t qemu = qemu_proc_find(virDomainGetName(c->dom));
	if (apparmor_keep_taps(APPARMOR_DIR, vm_uuid(c->dom, uuid), qemu, why) < 0)
		return why->code;
	xmlChar *file = xmlEncodeSpecialChars(NULL, (const xmlChar *)c->to);
	int len = -1;
	if (file)
		len = asprintf(&xml,
			       "<disk type='file'><driver type='%s'/><source file=\"%s\"/></disk>",
			       c->format, file);
	xmlFree(file);
	if (len < 0)
		return vt_fail(why, -ENOMEM, "out of memory");
	unsigned flags = VIR_DOMAIN_BLOCK_COPY_TRANSIENT_JOB;
	if (c->shallow)
		flags |= VIR_DOMAIN_BLOCK_COPY_SHALLOW;
	if (is_prepared(c))
		flags |= VIR_DOMAIN_BLOCK_COPY_REUSE_EXT;
	int rc = virDomainBlockCopy(c->dom, c->target, xml, NULL, 0, flags);
	free(xml);
	if (rc != 0)
		return libvirt_fails(why, "copy the disk");
	return 0;
}

int copy_disk_await(struct job *job, const struct copy_disk *c, struct vt_fail *why)
{
	struct job_bar bar = {.shown = false};
	virDomainBlockJobInfo info;
	uint64_t min_remaining_bytes = UINT64_MAX,
		 end_ns = vt_boottime_in_ms(STUCK_MINUTES * 60000L);
	int rc;
	for (;;) {
		rc = virDomainGetBlockJobInfo(c->dom, c->target, &info, 0);
		if (rc != 1 || query_disk(c).ready || image_lacks_room(c->to) ||
		    vt_boottime_ns() >= end_ns)
			break;
		/* libvirt reports 0 of 1 until QEMU knows the size. */
		if (info.cur > 0 && info.end - info.cur < min_remaining_bytes) {
			min_remaining_bytes = info.end - info.cur;
			end_ns = vt_boottime_in_ms(STUCK_MINUTES * 60000L);
		}
		const struct vt_progress now = {.percent = info.end
							       ? (long)(info.cur * 100 / info.end)
							       : 0,
						.eta_s = -1,
						.total_bytes = info.end,
						.done_bytes = info.cur};
		job_bar_show(&bar, job->subject, &now);
		poll(NULL, 0, POLL_MS);
	}
	job_bar_end(&bar);
	if (rc < 0)
		return libvirt_fails(why, "report on the copy");
	if (rc == 1 && query_disk(c).ready)
		return 0;
	if (image_lacks_room(c->to))
		return vt_fail(why, -ENOSPC,
			       "the file system on %s became full while disk %s was copied; free "
			       "some space there",
			       job->self, c->target);
	if (rc == 1)
		return vt_fail(why, -ETIMEDOUT,
			       "the copy of disk %s has gained nothing on the guest's writes for "
			       "%d minutes; try again when the guest is quiet",
			       c->target, STUCK_MINUTES);
	return vt_fail(why, -EIO,
		       "the copy of disk %s has ended early. It was cancelled, or a disk has "
		       "failed or is full; see /var/log/libvirt/qemu/%s.log on %s",
		       c->target, virDomainGetName(c->dom), job->self);
}

/*
 * Aborts the copy and removes its file, but only if it is certain that the guest has never written
 * to that file alone. Once the VM has ended, it is not known whether a requested switch took place.
 * Returns true if the file is gone.
 */
static bool take_back(const struct copy_disk *c, bool may_have_switched)
{
	if (query_disk(c).copying)
		virDomainBlockJobAbort(c->dom, c->target, 0);
	const struct seen seen = query_disk(c);
	if (!seen.known || seen.copying || seen.switched)
		return false;
	if (may_have_switched && virDomainIsActive(c->dom) != 1)
		return false;
	return unlink(c->to) == 0 || errno == ENOENT;
}

static enum exit_code give_up(struct job *job, const struct copy_disk *c, bool may_have_switched,
			      const struct vt_fail *why)
{
	if (take_back(c, may_have_switched))
		return job_fail(job, "%s. The partial copy was removed", why->text);
	job->changed = true;
	return job_fail(job, "%s. %s was kept; `%s` on %s shows whether the VM uses it", why->text,
			c->to, VT_SHELL("virsh", "domblklist", VM_DOMAIN(c->dom)), job->self);
}

static enum exit_code refuse_existing(const struct job *job, const struct copy_disk *c)
{
	struct stat st;
	if (lstat(c->to, &st) < 0 && errno == ENOENT)
		return EX_DONE;
	return job_fail(job, "disk %s cannot be copied to %s, which exists already; move it away",
			c->target, c->to);
}

/* A block job that prevents this one belongs to another program, and is left alone. */
static enum exit_code start(struct job *job, const struct copy_disk *c)
{
	struct vt_fail why = {};
	if (refuse_existing(job, c) != EX_DONE)
		return EX_FAILED;
	enum exit_code code = EX_DONE;
	if (is_prepared(c))
		code = prepare(job, c);
	if (code == EX_DONE && begin(c, &why) < 0)
		code = job_fail(job, "%s", why.text);
	if (code != EX_DONE && is_prepared(c))
		unlink(c->to);
	return code;
}

enum exit_code copy_disk_live(struct job *job, const struct copy_disk *copy)
{
	struct vt_fail why = {};
	if (!copy->begun && start(job, copy) != EX_DONE)
		return EX_FAILED;
	job_print(job, "copying disk %s to %s, while the VM runs", copy->target, copy->to);
	if (copy_disk_await(job, copy, &why) < 0)
		return give_up(job, copy, false, &why);
	removexattr(copy->to, VT_COPY_ATTRIBUTE);
	if (copy->before_switch && copy->before_switch(job, copy, &why) < 0)
		return give_up(job, copy, false, &why);
	if (virDomainBlockJobAbort(copy->dom, copy->target, VIR_DOMAIN_BLOCK_JOB_ABORT_PIVOT) < 0) {
		libvirt_fails(&why, "switch to the copy");
		return give_up(job, copy, true, &why);
	}
	job->changed = true;
	return EX_DONE;
}

/* ---- what an interrupted import has left ----------------------------------------------------- */

static bool has_layer(const struct def_vm *def, const char *path)
{
	for (const struct def_disk *disk = def->disks; disk; disk = disk->next)
		for (const struct def_image *image = &disk->image; image; image = image->below)
			if (strcmp(image->file, path) == 0)
				return true;
	return false;
}

/* Ends the block job that still makes the copy. Returns true if nothing uses the copy then. */
static bool is_unused(const struct job *job, virDomainPtr dom, const struct job_record *record)
{
	DEF_AUTO struct def_vm before = def_query(dom, 0);
	const struct def_disk *disk = def_disk(&before, record->disk);
	if (disk && strcmp(disk->mirror.file, record->image) == 0 &&
	    virDomainBlockJobAbort(dom, record->disk, 0) != 0)
		return false;
	DEF_AUTO struct def_vm live = def_query(dom, 0);
	DEF_AUTO struct def_vm defined = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	RECORDS_AUTO struct records *r =
	    records_of_unit(&job->conf, job->conf.directory, job->conn);
	return live.valid && defined.valid && !has_layer(&live, record->image) &&
	       !has_layer(&defined, record->image) &&
	       !inventory_disk_with(r->inventory, record->image);
}

static void set_aside(const struct job *job, const char *image)
{
	const char *unused = VT_WORD("%s/" VM_UNUSED_DIR, job->conf.directory);
	const char *kept = VT_WORD("%s/%s", unused, vm_file_name(image));
	bool moved = dir_make(unused, 0755) == 0 && dir_move(image, kept, false) == 0;
	job_print(job,
		  "an interrupted import has left %s, to which the VM may have written. Delete it "
		  "when you are sure that nothing is missing%s",
		  moved ? kept : image, moved ? "; see `vmtwin leftovers`" : "");
}

void copy_disk_give_up(const struct job *job, const struct job_record *record)
{
	if (!job->conn || !vt_path_inside(record->image, job->conf.directory) ||
	    access(record->image, F_OK) != 0)
		return;
	virDomainPtr dom = virDomainLookupByName(job->conn, job->conf.domain);
	if (!dom)
		return;
	bool goes = is_unused(job, dom, record);
	virDomainFree(dom);
	if (goes && record->job.phase == VT_IMPORT_DISK_SWITCHING)
		set_aside(job, record->image);
	else if (goes)
		unlink(record->image);
}

/* ---- a disk that no running VM has ----------------------------------------------------------- */

enum exit_code copy_disk_idle(struct job *job, const struct copy_disk *copy, uint64_t bytes)
{
	char dir[DIR_PATH_MAX], temp[DIR_PATH_MAX + 80];
	uint64_t disk_bytes;
	if (refuse_existing(job, copy) != EX_DONE)
		return EX_FAILED;
	dir_parent(dir, copy->to);
	snprintf(temp, sizeof temp, "%s/.import-%.63s", dir, copy->target);
	unlink(temp); /* what a killed run has left */
	job_print(job, "copying disk %s to %s", copy->target, copy->to);
	if (vt_image_disk_bytes(copy->source, copy->source_format, &disk_bytes) < 0)
		disk_bytes = UINT64_MAX;
	const char *option =
	    VT_WORD("preallocation=%s", image_preallocation(copy->format, 0, disk_bytes));
	/* With -W a write need not wait until the other host has the one before. */
	enum exit_code code =
	    image_write(job, temp, bytes,
			ARGV(QEMU_IMG, "convert", "-W", "-t", "none", "-f", copy->source_format,
			     "-O", copy->format, "-o", option, copy->source, temp));
	if (code == EX_DONE) {
		int rc = dir_move(temp, copy->to, false);
		if (rc < 0)
			code = job_fail(job, "cannot rename %s: %s", temp, strerror(-rc));
	}
	if (code != EX_DONE)
		unlink(temp);
	job->changed |= code == EX_DONE;
	return code;
}
