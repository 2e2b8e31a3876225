// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/text/progress_line.h"

#include <stdarg.h>
#include <unistd.h>

#include "base/os/clock.h"

#define ERASE_LINE "\r\033[K"
#define LONG_QUIET_S 5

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

void progress_line_wait(FILE *terminal, bool *shown, uint64_t quiet_ns)
{
	long quiet_s = (long)((vt_boottime_ns() - quiet_ns) / VT_NS_PER_S);
	if (quiet_s >= LONG_QUIET_S && isatty(fileno(terminal)) == 1)
		progress_line_draw(terminal, shown, "this step has taken %ld s so far", quiet_s);
	else
		progress_line_clear(terminal, shown);
}

void progress_line_clear(FILE *terminal, bool *shown)
{
	if (*shown)
		fputs(ERASE_LINE, terminal);
	fflush(terminal);
	*shown = false;
}
