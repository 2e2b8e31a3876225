/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Exit codes for vmtwind's answers, and confirmation prompts for dangerous commands. */
#ifndef VMTWIN_COMMANDS_JOB_ASK_H
#define VMTWIN_COMMANDS_JOB_ASK_H

#include <stdbool.h>

#include "protocol/ipc/ask_daemon.h"
#include "commands/command.h"

/* Returns the command's exit code for rc, a result of daemon_ask() (0 or a negative errno). */
enum exit_code ask_exit_code(int rc);

/*
 * Asks the operator to confirm by typing the unit's name, unless `yes` is set. Returns EX_DONE if
 * confirmed. Returns EX_FAILED after printing an error if the name is wrong or standard input is no
 * terminal. That error says that nothing was changed, so call this before any change.
 */
enum exit_code ask_confirmation(const char *unit, bool yes);
/*
 * Asks the operator to confirm by typing `name`, unless `yes` is set. `kind` is what the prompt
 * calls the thing, such as "host". Returns EX_DONE or EX_FAILED, as ask_confirmation() does.
 */
enum exit_code ask_for_name(const char *kind, const char *name, bool yes);

#endif
