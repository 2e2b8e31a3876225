// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/log.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "base/text/advice.h"

static struct {
	char program[32];
	enum vt_level threshold;
} sink = {.program = "vmtwin", .threshold = VT_INFO};

void vt_log_setup(const char *program, enum vt_level threshold)
{
	snprintf(sink.program, sizeof sink.program, "%s", program);
	sink.threshold = threshold;
}

void vt_wall_text(char *out, size_t cap)
{
	struct timespec now;
	struct tm tm;
	char date[24];
	clock_gettime(CLOCK_REALTIME, &now);
	gmtime_r(&now.tv_sec, &tm);
	strftime(date, sizeof date, "%Y-%m-%dT%H:%M:%S", &tm);
	snprintf(out, cap, "%s.%03ldZ", date, now.tv_nsec / (long)VT_NS_PER_MS);
}

static const char *level_name(enum vt_level level)
{
	switch (level) {
	case VT_ERR:
		return "error";
	case VT_WARN:
		return "warning";
	case VT_NOTICE:
		return "notice";
	case VT_INFO:
		return "info";
	case VT_DEBUG:
		return "debug";
	}
	return "?";
}

void vt_replace_control_chars(char *text)
{
	for (unsigned char *c = (unsigned char *)text; *c; c++) {
		if ((*c < ' ' && *c != '\n' && *c != '\t') || *c == 0x7f)
			*c = '?';
		if (c[0] == 0xc2 && c[1] >= 0x80 &&
		    c[1] < 0xa0) /* Unicode's C1 controls, in UTF-8 */
			c[0] = c[1] = '?';
	}
}

void vt_log(enum vt_level level, const char *unit, const char *fmt, ...)
{
	char line[1024];
	char when[32];
	if (level > sink.threshold)
		return;
	vt_wall_text(when, sizeof when);
	int at = snprintf(line, sizeof line, "%s %s[%d] %s %s: ", when, sink.program, (int)getpid(),
			  unit ? unit : "-", level_name(level));
	va_list ap;
	va_start(ap, fmt);
	vt_vline(line + at, sizeof line - (size_t)at - 1, fmt, ap);
	va_end(ap);
	vt_replace_control_chars(line); /* the unit's name too */
	size_t len = strlen(line);
	line[len++] = '\n';
	ssize_t ignored = write(STDERR_FILENO, line, len);
	(void)ignored; /* there is nowhere to report this error */
}

int vt_fail(struct vt_fail *fail, int code, const char *fmt, ...)
{
	if (!fail)
		return code;
	fail->code = code;
	va_list ap;
	va_start(ap, fmt);
	vt_vmessage(fail->text, sizeof fail->text, fmt, ap);
	va_end(ap);
	return code;
}

/*
 * Each event of a decision core takes a number, ten times a second in an idle unit. So the kernel
 * is asked for several at a time.
 */
uint64_t vt_random_u64(void)
{
	static uint64_t drawn[32]; /* 256 bytes come at once or not at all */
	static unsigned left;
	if (left == 0) {
		if (getrandom(drawn, sizeof drawn, 0) != (ssize_t)sizeof drawn)
			abort();
		left = sizeof drawn / sizeof *drawn;
	}
	return drawn[--left];
}
