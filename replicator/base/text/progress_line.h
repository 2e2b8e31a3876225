/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A line of progress on a terminal, which is drawn again and again in the same place. */
#ifndef VMTWIN_BASE_OS_PROGRESS_LINE_H
#define VMTWIN_BASE_OS_PROGRESS_LINE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/* Replaces the terminal's current line with this text, and sets *shown. */
void progress_line_draw(FILE *terminal, bool *shown, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* On a terminal, shows that a step goes on, if it has been quiet for long since quiet_ns. */
void progress_line_wait(FILE *terminal, bool *shown, uint64_t quiet_ns);
/* Erases the line if *shown is set, clears *shown, and flushes the stream. */
void progress_line_clear(FILE *terminal, bool *shown);

#endif
