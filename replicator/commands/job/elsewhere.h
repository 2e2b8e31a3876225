/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes a command that needs the unit's primary there, if it does not pass the gate at first. */
#ifndef VMTWIN_COMMANDS_JOB_ELSEWHERE_H
#define VMTWIN_COMMANDS_JOB_ELSEWHERE_H

#include "commands/command.h"

/* Returns true if the command was typed on this host, and the other one is its unit's primary. */
bool elsewhere_is_primary(const struct vt_call *call);
/* Runs `vmtwin WORDS` on that primary, passes Ctrl-C on, and returns the exit code. */
enum exit_code elsewhere_run(const struct vt_call *call, const char *const words[]);

#endif
