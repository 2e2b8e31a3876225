/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disks that adopt would copy while the VM is off. protect has the running VM copy them to
 * files and switch to these, so that adopt only renames them. The job's subject is the VM.
 */
#ifndef VMTWIN_COMMANDS_PROTECT_PROTECT_DISKS_H
#define VMTWIN_COMMANDS_PROTECT_PROTECT_DISKS_H

#include "commands/steps/adopt/adopt.h"
#include "commands/job/job.h"

/* Finishes or removes the copies that an interrupted run has left. */
int protect_disks_resume(struct job *job);
/* Refuses if a host has no room. Says which disks cannot be copied while the VM runs. */
int protect_disks_check(struct job *job, const struct adopt_outline *outline);
int protect_disks_copy(struct job *job, const struct adopt_outline *outline);

#endif
