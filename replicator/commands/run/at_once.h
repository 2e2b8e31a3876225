/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The option --now of stop and restart. The cluster first gets the order to stop the VM, and then
 * the VM's host ends QEMU. So Pacemaker sees a stop that has succeeded, and no failure.
 */
#ifndef VMTWIN_COMMANDS_RUN_AT_ONCE_H
#define VMTWIN_COMMANDS_RUN_AT_ONCE_H

#include "commands/job/job.h"

/* Checks that the VM's host can switch it off. Changes nothing, and returns an exit code. */
enum exit_code at_once_check(struct job *job);
/*
 * Returns true if QEMU is to be ended now. A start or a live move would fail by that, so such a VM
 * is ended when the agent's stop begins to wait for its guest. Pure.
 */
bool at_once_is_due(const struct status_unit *unit, bool has_asked);
/* Switches the VM off, and waits until the cluster has it stopped. Returns an exit code. */
enum exit_code at_once_stop(struct job *job);
/*
 * If another job or the cluster waits for the guest's shutdown in order to go on, this ends the
 * guest, waits until the VM runs again, and returns true with the command's result in *code.
 */
bool at_once_end_wait(const struct vt_call *call, enum exit_code *code);

#endif
