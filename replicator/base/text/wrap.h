/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Long texts on a terminal. */
#ifndef VMTWIN_BASE_TEXT_WRAP_H
#define VMTWIN_BASE_TEXT_WRAP_H

#include <stddef.h>
#include <stdio.h>

/* The value of COLUMNS, or else the width of that terminal. 0: lines may have any length, as in a
 * pipe, where programs search them. */
size_t vt_wrap_columns(FILE *out);

/*
 * Prints one line of text as lines of at most so many columns. The first begins with indent blanks,
 * and the others with two more. A word or a `command` that is too long stays whole, so that it can
 * be copied.
 */
void vt_wrap_print(FILE *out, const char *text, size_t indent, size_t columns);

#endif
