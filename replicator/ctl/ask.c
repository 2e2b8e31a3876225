// SPDX-License-Identifier: GPL-2.0-or-later
#include "ctl/ask.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int ask_exit_code(int rc)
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

int ask_confirmation(const struct vt_command *cmd, const char *unit, bool yes)
{
	char line[128];
	if (yes)
		return EX_DONE;
	if (!isatty(STDIN_FILENO))
		return vt_command_error(cmd, EX_FAILED,
					"%s: to confirm, run this on a terminal and type the "
					"unit's name, or add --yes; nothing was changed",
					unit);
	fflush(stdout);
	fprintf(stderr,
		"Type the unit's name (%s) to continue, or anything else to cancel: ", unit);
	if (!fgets(line, sizeof line, stdin))
		line[0] = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	if (strcmp(line, unit) == 0)
		return EX_DONE;
	return vt_command_error(cmd, EX_FAILED,
				"'%s' is not the unit's name (%s); nothing was changed", line,
				unit);
}
