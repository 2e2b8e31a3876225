// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/progress_line.h"

#include <stdarg.h>

#define ERASE_LINE "\r\033[K"

void progress_line_draw(FILE *terminal, bool *shown, const char *fmt, ...)
{
	va_list ap;
	fputs(ERASE_LINE, terminal);
	va_start(ap, fmt);
	vfprintf(terminal, fmt, ap);
	va_end(ap);
	fflush(terminal);
	*shown = true;
}

void progress_line_clear(FILE *terminal, bool *shown)
{
	if (*shown)
		fputs(ERASE_LINE, terminal);
	fflush(terminal);
	*shown = false;
}
