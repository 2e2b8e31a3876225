// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/ask.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum exit_code ask_exit_code(int rc)
{
	switch (rc) {
	case 0:
		return EX_DONE;
	case -ECONNREFUSED:
		return EX_NO_DAEMON;
	case -ENOENT:
	case -ETIMEDOUT:
	case -EBADMSG:
		return EX_NO_ANSWER;
	default:
		return EX_FAILED;
	}
}

enum exit_code ask_for_name(const char *kind, const char *name, bool yes)
{
	char line[512];
	if (yes)
		return EX_DONE;
	if (!isatty(STDIN_FILENO))
		return vt_error(EX_FAILED,
				"%s: to confirm, run this on a terminal and type the %s's name, or "
				"add --yes; nothing was changed",
				name, kind);
	fflush(stdout);
	fprintf(stderr, "Type the %s's name (%s) to continue, or anything else to cancel: ", kind,
		name);
	if (!fgets(line, sizeof line, stdin))
		line[0] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	if (strcmp(line, name) == 0)
		return EX_DONE;
	return vt_error(EX_FAILED, "'%s' is not the %s's name (%s); nothing was changed", line,
			kind, name);
}

enum exit_code ask_confirmation(const char *unit, bool yes)
{
	return ask_for_name("unit", unit, yes);
}
