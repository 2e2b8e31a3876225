/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copies one disk of a domain into a new file. The original is only read, and may be a file, a
 * device, a volume or a network disk. The domain need not belong to a unit.
 */
#ifndef VMTWIN_COMMANDS_JOB_COPY_DISK_H
#define VMTWIN_COMMANDS_JOB_COPY_DISK_H

#include <libvirt/libvirt.h>

#include "commands/job/job.h"

#define QEMU_IMG "/usr/bin/qemu-img"

struct copy_disk {
	virDomainPtr dom;
	const char *target;		    /* vdb */
	const char *source, *source_format; /* its top image: a path, if it has one */
	const char *to, *format;	    /* the new file, in a directory that exists */
	bool shallow;			    /* only the top image; else the chain is flattened */
	bool begun;			    /* by an interrupted run, and QEMU is still at it */
	/* Live only; may be NULL. Called when the copy is whole. Negative: it is given up. */
	int (*before_switch)(const struct copy_disk *copy, struct vt_fail *why);
};

/* The most space that the copy takes; 0: that cannot be told. live: QEMU will make it. */
uint64_t copy_disk_bytes(struct job *job, const struct copy_disk *copy, bool live);

/*
 * The running VM copies the disk, and switches to the copy. libvirt changes only some definitions
 * to match, so the caller defines the domain again. A copy that fails, or is about to fill the file
 * system, is removed.
 */
int copy_disk_live(struct job *job, const struct copy_disk *copy);

/* Waits until a block job of the running VM has caught up, and shows how far it is. Only dom,
 * target and to are needed. Returns 0, or negative errno with why. */
int copy_disk_await(struct job *job, const struct copy_disk *c, struct vt_fail *why);

/* As copy_disk_live(), for a disk that no running VM has; always flattened. The file appears when
 * it is whole.
 */
int copy_disk_idle(struct job *job, const struct copy_disk *copy);

#endif
