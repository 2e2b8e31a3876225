/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Questions that a person answers with yes or no. */
#ifndef VMTWIN_BASE_TEXT_QUESTION_H
#define VMTWIN_BASE_TEXT_QUESTION_H

#include <stdbool.h>
#include <stdio.h>

enum vt_default_answer { VT_DEFAULT_NO, VT_DEFAULT_YES };

/*
 * Prints the question and "[y/N]" or "[Y/n]" to out, and reads one line from standard input.
 * Returns true for "y" and "yes" in any case, and for an empty line if the default is yes. Blanks
 * around the answer are ignored. Any other answer, and the end of the input, mean no.
 */
bool vt_ask_yes_no(FILE *out, enum vt_default_answer by_default, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Reads one line of standard input into out, and returns out. On a terminal it asks for `what`, and
 * does not show what is typed. The result is "" if there is no line, or it is too long.
 */
const char *vt_ask_secret(const char *what, char *out, size_t cap);

#endif
