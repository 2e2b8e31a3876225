/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Wraps long lines of text to the width of a terminal. */
#ifndef VMTWIN_BASE_TEXT_WRAP_H
#define VMTWIN_BASE_TEXT_WRAP_H

#include <stddef.h>
#include <stdio.h>

/*
 * Returns the width to wrap at: the value of COLUMNS, or else the width of the terminal at out.
 * Returns 0 if lines should not be wrapped, as in a pipe, where programs search them.
 */
size_t vt_wrap_columns(FILE *out);

/*
 * Prints one line of text as lines of at most so many columns. The first begins with indent blanks,
 * and the others with two more. A word or a `command` that is too long stays whole, so that it can
 * be copied.
 */
void vt_wrap_print(FILE *out, const char *text, size_t indent, size_t columns);

#endif
