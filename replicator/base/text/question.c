// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/question.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text/shell.h"
#include <strings.h>

#include "base/conf/conffile.h"

static bool means_yes(char *line, enum vt_default_answer by_default)
{
	line[strcspn(line, "\r\n")] = '\0';
	const char *answer = vt_conf_trim(line);
	if (!answer[0])
		return by_default == VT_DEFAULT_YES;
	return strcasecmp(answer, "y") == 0 || strcasecmp(answer, "yes") == 0;
}

bool vt_ask_yes_no(FILE *out, enum vt_default_answer by_default, const char *fmt, ...)
{
	va_list ap;
	va_start(ap, fmt);
	vfprintf(out, fmt, ap);
	va_end(ap);
	fputs(by_default == VT_DEFAULT_YES ? " [Y/n] " : " [y/N] ", out);
	fflush(out);

	char *line = NULL;
	size_t cap = 0;
	bool yes = getline(&line, &cap, stdin) >= 0 && means_yes(line, by_default);
	free(line);
	return yes;
}

const char *vt_ask_secret(const char *what, char *out, size_t cap)
{
	char *line = NULL;
	size_t room = 0;
	const char *typed = "";
	if (isatty(STDIN_FILENO))
		typed = getpass(VT_WORD("%s: ", what));
	else if (getline(&line, &room, stdin) > 0)
		typed = line;
	size_t length = typed ? strcspn(typed, "\r\n") : 0;
	snprintf(out, cap, "%.*s", length < cap ? (int)length : 0, typed ? typed : "");
	free(line);
	return out;
}
