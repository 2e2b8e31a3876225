/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads text files that are appended to without a flush. After a power cut such a file may have NUL
 * bytes in place of what was written last, and new lines behind them. Here these bytes end the line
 * that they have torn, and are left out.
 */
#ifndef VMTWIN_BASE_OS_TORN_H
#define VMTWIN_BASE_OS_TORN_H

#include <stdbool.h>
#include <stdio.h>

/* Repairs a block in place, and returns its new length. *in_line is carried from one block to the
 * next, and is false before the first. */
size_t vt_torn_repair(char *block, size_t len, bool *in_line);
/* As getline(3), for a file that can seek. False: the end of the file, or an error. */
bool vt_torn_line(char **line, size_t *cap, FILE *in);

#endif
