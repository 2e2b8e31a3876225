// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/wrap.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>

#define HANGING 2

size_t vt_wrap_columns(FILE *out)
{
	const char *from_env = getenv("COLUMNS");
	long columns = from_env ? strtol(from_env, NULL, 10) : 0;
	struct winsize terminal;
	if (columns > 0)
		return (size_t)columns;
	if (ioctl(fileno(out), TIOCGWINSZ, &terminal) == 0)
		return terminal.ws_col;
	return 0;
}

/* Returns the number of bytes up to the next blank that is outside of backticks. */
static size_t word_bytes(const char *text)
{
	const char *at = text;
	for (; *at && *at != ' '; at++) {
		const char *closing = *at == '`' ? strchr(at + 1, '`') : NULL;
		if (closing)
			at = closing;
	}
	return (size_t)(at - text);
}

void vt_wrap_print(FILE *out, const char *text, size_t indent, size_t columns)
{
	size_t used = 0;
	text += strspn(text, " ");
	while (*text) {
		size_t len = word_bytes(text), blanks = 1;
		if (used == 0) {
			blanks = indent;
		} else if (used + blanks + len > columns) {
			fputc('\n', out);
			used = 0;
			blanks = indent + HANGING;
		}
		fprintf(out, "%*s%.*s", (int)blanks, "", (int)len, text);
		used += blanks + len;
		text += len;
		text += strspn(text, " ");
	}
	fputc('\n', out);
}
