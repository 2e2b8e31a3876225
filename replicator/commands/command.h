/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the commands of vmtwin share: exit codes, and their entry points. */
#ifndef VMTWIN_COMMANDS_COMMAND_H
#define VMTWIN_COMMANDS_COMMAND_H

#include "base/command.h"
#include "base/paths.h"
#include "base/log.h"

/* Exit codes, as vmtwin(8) documents them. */
enum {
	EX_DONE = 0,
	EX_FAILED = 1,	   /* refused or failed; the message says why */
	EX_ORANGE = 1,	   /* status: a host is orange or its state unknown */
	EX_RED = 2,	   /* status: a host is red */
	EX_NOT_LIVE = 2,   /* live: the VM cannot move that way */
	EX_NO_DAEMON = 3,  /* vmtwind does not run on this host */
	EX_NO_ANSWER = 4,  /* vmtwind refused, did not answer, or knows no such unit */
	EX_BAD_USAGE = 64, /* unknown option or subcommand, argument missing */
};

#define COMMAND(id, ...)                              \
	int id##_command(const struct vt_call *call); \
	extern const char id##_help[];
#define ELSEWHERE(...)
#include "commands/table.h"

/* The members of struct vt_command that a row of that table gives. */
#define COMMAND_ROW(word, heading, kinds, known, ...)                                 \
	.name = (word), .group = (heading), .arguments = (kinds), .options = (known), \
	.summary = __VA_ARGS__

#endif
