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

/*
 * Repairs a block in place: NUL bytes that cut a line short become one newline, and others are
 * removed. Returns the new length. *in_line carries state from one block to the next, and must be
 * false before the first.
 */
size_t vt_torn_repair(char *block, size_t len, bool *in_line);
/*
 * Reads the next line into *line as getline(3) does, but NUL bytes end the line and are skipped.
 * The file must be seekable. Returns false at the end of the file or on an error. The caller frees
 * *line.
 */
bool vt_torn_line(char **line, size_t *cap, FILE *in);

#endif
