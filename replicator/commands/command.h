/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The entry points of all commands of vmtwin. */
#ifndef VMTWIN_COMMANDS_COMMAND_H
#define VMTWIN_COMMANDS_COMMAND_H

#include "base/command.h"
#include "base/paths.h"
#include "base/log.h"

#define COMMAND(id, ...)                                         \
	enum exit_code id##_command(const struct vt_call *call); \
	extern const char id##_help[];
#define ELSEWHERE(...)
#include "commands/table.h"

/* The members of struct vt_command that a row of that table gives. */
#define COMMAND_ROW(word, heading, kinds, known, ...)                                 \
	.name = (word), .group = (heading), .arguments = (kinds), .options = (known), \
	.summary = __VA_ARGS__

#endif
