/* SPDX-License-Identifier: GPL-2.0-or-later */
#ifndef VMTWIN_BASE_TEXT_SHELL_H
#define VMTWIN_BASE_TEXT_SHELL_H

#include <stdio.h>

/* Writes text as one word of a command that a person can paste into a shell. */
void vt_shell_word(FILE *out, const char *text);

#endif
