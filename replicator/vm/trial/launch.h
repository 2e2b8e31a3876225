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
	struct trial_copy how; /* given; trial_fit() adds what libvirt knows */
	virConnectPtr conn;
	xmlNode *copy;
	uid_t user; /* QEMU's */
	gid_t group;
};

/* False: libvirt does not answer, or still has an earlier copy of that name. */
bool trial_connect(struct trial_launch *t);
/* Makes the copy's definition, without disks. False: there is no memory. */
bool trial_fit(struct trial_launch *t, const struct def_vm *real);
/* The copy, transient and paused. NULL: libvirt's last error says why. */
virDomainPtr trial_create(const struct trial_launch *t);
void trial_disconnect(struct trial_launch *t);

/* Copies a small file, such as an NVRAM, to a new one. An empty one is not copied. */
bool trial_copy_file(const char *from, const char *to);

#endif
