/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a command makes of vmtwind's answer, and asking the operator whether it is really meant. */
#ifndef VMTWIN_COMMANDS_JOB_ASK_H
#define VMTWIN_COMMANDS_JOB_ASK_H

#include <stdbool.h>

#include "protocol/ipc/ask_daemon.h"
#include "commands/command.h"

/* The exit code for what daemon_ask returned. */
int ask_exit_code(int rc);

/*
 * Has the unit's name typed on a terminal, unless yes. 0; else an exit code, and the refusal is
 * told: nothing may have been changed before.
 */
int ask_confirmation(const char *unit, bool yes);
/* The same for the name of another kind of thing, such as "host". */
int ask_for_name(const char *kind, const char *name, bool yes);

#endif
