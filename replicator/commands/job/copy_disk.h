/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copies one disk of a domain into a new file. The original is only read, and may be a file, a
 * device, a volume or a network disk. The domain need not belong to a unit.
 */
#ifndef VMTWIN_COMMANDS_JOB_COPY_DISK_H
#define VMTWIN_COMMANDS_JOB_COPY_DISK_H

#include <libvirt/libvirt.h>

#include "commands/job/image.h"

struct copy_disk {
	virDomainPtr dom;
	const char *target;		    /* the disk's name in the domain, such as "vdb" */
	const char *source, *source_format; /* its top image: a path, if it has one */
	const char *to, *format;	    /* the new file, in a directory that exists */
	bool shallow;			    /* only the top image; else the chain is flattened */
	bool in_unit;			    /* the new file is in a unit's mount */
	bool begun;			    /* an interrupted run began it; QEMU still copies */
	/*
	 * For live copies only; may be NULL. It is called when the copy is complete, before the VM
	 * switches to it. A negative result, with `why` set, aborts the copy.
	 */
	int (*before_switch)(struct job *job, const struct copy_disk *copy, struct vt_fail *why);
};

/*
 * Returns the most bytes that the copy will occupy, or 0 if that is not known. `live` says that the
 * running VM's QEMU will make the copy.
 */
uint64_t copy_disk_bytes(struct job *job, const struct copy_disk *copy, bool live);

/*
 * Makes the running VM copy the disk and switch to the copy. libvirt updates only some definitions
 * to match, so the caller must define the domain again. A copy that fails, or is about to fill the
 * file system, is removed unless the VM may be using it. Returns an exit code, and has printed the
 * error.
 */
enum exit_code copy_disk_live(struct job *job, const struct copy_disk *copy);

/*
 * Waits until a block job of the running VM has caught up, and shows its progress. Only c->dom,
 * c->target and c->to are needed. Returns 0, or a negative errno with `why` set: -ENOSPC if the
 * file system is nearly full, -ETIMEDOUT if the job makes no progress.
 */
int copy_disk_await(struct job *job, const struct copy_disk *c, struct vt_fail *why);

/*
 * Ends and deletes the copy that the record of an import names, unless the VM uses it. One to which
 * the VM may have switched for a while is set aside.
 */
void copy_disk_give_up(const struct job *job, const struct job_record *record);

/*
 * Copies a disk that no running VM uses, with qemu-img; `bytes` is from copy_disk_bytes(). The
 * backing chain is always flattened. The file copy->to appears only when it is complete. Returns an
 * exit code, and has printed the error.
 */
enum exit_code copy_disk_idle(struct job *job, const struct copy_disk *copy, uint64_t bytes);

#endif
