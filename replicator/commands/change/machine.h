/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of `vmtwin set` that are in the VM's definition: memory, processors and cd. */
#ifndef VMTWIN_COMMANDS_CHANGE_MACHINE_H
#define VMTWIN_COMMANDS_CHANGE_MACHINE_H

#include "commands/command.h"

/* `settings` has lines of KEY=VALUE. Returns true if one of them has such a key. */
bool machine_is_meant(const char *settings);
/* Runs the whole job. Returns the command's exit code. */
enum exit_code machine_set(const struct vt_call *call, const char *settings);

#endif
