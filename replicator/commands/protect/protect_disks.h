/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Live copies of the disks that adopt would otherwise copy while the VM is off. protect makes the
 * running VM copy them to files and switch to these, so that adopt only has to rename them.
 * job->subject is the VM. The functions print their errors.
 */
#ifndef VMTWIN_COMMANDS_PROTECT_PROTECT_DISKS_H
#define VMTWIN_COMMANDS_PROTECT_PROTECT_DISKS_H

#include "commands/steps/adopt/adopt.h"
#include "commands/job/job.h"

/* Finishes or removes the copies that an interrupted run has left. Returns an exit code. */
enum exit_code protect_disks_resume(struct job *job);
/*
 * Checks that both hosts have the space for the VM. If it runs, this prints for each disk of the
 * outline whether it can be copied live, and if not, why. Returns an exit code.
 */
enum exit_code protect_disks_check(struct job *job, const struct adopt_outline *outline);
/*
 * Copies those disks of the outline that can be copied live, and switches the VM to the copies.
 * Does nothing if the VM is off. Returns an exit code.
 */
enum exit_code protect_disks_copy(struct job *job, const struct adopt_outline *outline);

#endif
