// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks questions and reads passwords for vmtwin setup. */
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/text/question.h"
#include "base/text/text.h"
#include "crm-config/site/setup/setup.h"

bool setup_may_ask(const struct setup *s)
{
	return !s->options.yes && isatty(STDIN_FILENO);
}

const char *setup_ask(const char *fmt, ...)
{
	char *line = NULL;
	size_t cap = 0;
	va_list ap;
	va_start(ap, fmt);
	vprintf(fmt, ap);
	va_end(ap);
	putchar(' ');
	fflush(stdout);
	const char *answer = NULL;
	if (getline(&line, &cap, stdin) >= 0) {
		line[strcspn(line, "\r\n")] = '\0';
		const char *trimmed = vt_conf_trim(line);
		if (trimmed[0])
			answer = strndup(trimmed, SETUP_LINE_MAX - 1);
	}
	free(line);
	return answer;
}

bool setup_agrees(const char *question)
{
	return vt_ask_yes_no(stdout, VT_DEFAULT_NO, "%s", question);
}

int setup_secret(struct setup *s, const char *file, const char *option, const char *what,
		 char out[SETUP_LINE_MAX])
{
	char text[4 * SETUP_LINE_MAX];
	const char *secret = text;
	if (file) {
		if (vt_read_file(file, text, sizeof text, &s->fail) < 0)
			return -EINVAL;
		if (strncmp(text, VT_CONF_MARK, strlen(VT_CONF_MARK)) == 0)
			secret += strlen(VT_CONF_MARK);
	} else if (isatty(STDIN_FILENO)) {
		snprintf(text, sizeof text, "Password of %s: ", what);
		secret = getpass(text);
	} else {
		return setup_fail(s,
				  "the password of %s is needed; run this on a terminal, or give "
				  "%s",
				  what, option);
	}
	size_t len = secret ? strcspn(secret, "\r\n") : 0;
	if (len == 0 || len >= SETUP_LINE_MAX)
		return setup_fail(s, "the password of %s is empty or too long", what);
	snprintf(out, SETUP_LINE_MAX, "%.*s", (int)len, secret);
	if (vt_text_find_invalid(out, NULL) != VT_TEXT_OK)
		return setup_fail(s, "the password of %s has a control character, or is not UTF-8",
				  what);
	return 0;
}
