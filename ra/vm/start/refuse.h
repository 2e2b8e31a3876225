/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_RA_VM_START_REFUSE_H
#define VMTWIN_RA_VM_START_REFUSE_H

#include "ra/vm/vm.h"
#include "vm/domain/disks.h"

/*
 * Tells why the VM isn't started from its images, and what to do: on the host where the directory
 * is mounted. Returns OCF_ERR_CONFIGURED, which keeps Pacemaker from trying the other host, only if
 * that one would find the same.
 */
enum ocf_code vm_refuse(const struct vm *vm, const struct vm_refusal *r);
/* OCF_SUCCESS, unless the other host alone has a disk's newest data. Pacemaker goes on to try that
 * one then, as soon as it can. */
enum ocf_code vm_refuse_older(const struct vm *vm, const struct vm_saved *saved);
/* The same if `vmtwin restore` has not yet put all files in their places. */
enum ocf_code vm_refuse_half_restored(const struct vm *vm);

#endif
