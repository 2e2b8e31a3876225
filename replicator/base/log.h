/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Logging to standard error, error messages for callers (struct vt_fail), and random numbers. Only
 * daemons and commands log; libraries return errors.
 */
#ifndef VMTWIN_BASE_LOG_H
#define VMTWIN_BASE_LOG_H

#include <stddef.h>
#include <stdint.h>

#include "base/os/clock.h"

enum vt_level { VT_ERR = 3, VT_WARN = 4, VT_NOTICE = 5, VT_INFO = 6, VT_DEBUG = 7 };

/*
 * Writes one line to standard error: UTC time with milliseconds, program, unit ("-" if NULL),
 * level, text. Lines above the threshold of vt_log_setup() are dropped.
 */
void vt_log(enum vt_level level, const char *unit, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* Sets the program's name shown in each line and the most verbose level shown. Call from main. */
void vt_log_setup(const char *program, enum vt_level threshold);
/* Writes the current UTC time to out, as in "2026-01-31T03:00:00.123Z". cap must be at least 32. */
void vt_wall_text(char *out, size_t cap);

/*
 * Replaces the control characters in text, except newlines and tabs, with question marks. Anybody
 * can name files and processes, and such names must not control root's terminal. vt_fail() filters
 * its messages in this way.
 */
void vt_replace_control_chars(char *text);

/* An error for people, filled where the reason is known and printed where it is handled. */
struct vt_fail {
	int code; /* negative errno, 0 if unset */
	char text[512];
};
/* Stores code and the formatted message in *fail, unless fail is NULL. Returns code. */
int vt_fail(struct vt_fail *fail, int code, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));

/* Returns 64 random bits from the kernel. Aborts if the kernel cannot supply them. */
uint64_t vt_random_u64(void);

#endif
