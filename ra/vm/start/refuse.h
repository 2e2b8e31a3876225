/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Refuses to start a VM whose data is incomplete or ambiguous, and explains the remedy. */
#ifndef VMTWIN_RA_VM_START_REFUSE_H
#define VMTWIN_RA_VM_START_REFUSE_H

#include "ra/vm/vm.h"

/*
 * Prints as the exit reason why records_choose() has refused, and what to do on the host
 * where the directory is mounted. Returns OCF_ERR_CONFIGURED, which keeps Pacemaker from trying the
 * other host, if that host would find the same; else OCF_ERR_GENERIC.
 */
enum ocf_code vm_refuse(const struct vm *vm, const struct records *r, const struct vt_fail *why);
/*
 * Returns OCF_SUCCESS unless only the other host has a disk's newest data. In that case it prints
 * the exit reason and returns OCF_ERR_GENERIC, so that Pacemaker tries that host as soon as it can.
 */
enum ocf_code vm_refuse_older(const struct vm *vm, const struct records *r);
/*
 * Returns OCF_SUCCESS unless a job such as `vmtwin restore` has not yet put all files in place. In
 * that case it prints the exit reason and returns OCF_ERR_CONFIGURED. It removes a record that the
 * start makes void.
 */
enum ocf_code vm_heed_job(const struct vm *vm);

#endif
