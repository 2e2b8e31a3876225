/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How a trial start and a drill have libvirt start their copy, in the order of the steps. They do
 * it in a child, because libvirt or a mount may hang. The child's memory is not freed.
 */
#ifndef VMTWIN_VM_TRIAL_LAUNCH_H
#define VMTWIN_VM_TRIAL_LAUNCH_H

#include <libvirt/libvirt.h>
#include <sys/types.h>

#include "vm/trial/copy.h"

struct trial_launch {
	struct trial_copy how; /* given; trial_build_definition() adds what libvirt knows */
	virConnectPtr conn;
	xmlNode *copy;
	uid_t user; /* QEMU's */
	gid_t group;
};

/*
 * Connects to libvirt, and waits up to 5 s for an earlier copy of the same name to end. Returns
 * false if libvirt does not answer, or still has that copy.
 */
bool trial_connect(struct trial_launch *t);
/*
 * Makes the copy's definition from `real`, without disks, as t->copy, and finds QEMU's user and
 * group. Returns false if out of memory.
 */
bool trial_build_definition(struct trial_launch *t, const struct def_vm *real);
/*
 * Starts the copy as a transient, paused domain that ends with the connection. Returns it, to be
 * freed with virDomainFree, or NULL; then libvirt's last error says why.
 */
virDomainPtr trial_create(const struct trial_launch *t);

/* Closes the connection to libvirt, if there is one. That ends the copy. */
void trial_disconnect(struct trial_launch *t);

/*
 * Copies a small file, such as an NVRAM, to the new file `to`. Returns true on success. If the copy
 * fails or the source is empty, it leaves no new file and returns false. A file that `to`
 * names already is kept, and that counts as a failure.
 */
bool trial_copy_file(const char *from, const char *to);

#endif
