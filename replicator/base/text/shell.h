/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Commands that a person can paste into a shell. This is the one place that quotes. */
#ifndef VMTWIN_BASE_TEXT_SHELL_H
#define VMTWIN_BASE_TEXT_SHELL_H

#include <stdio.h>

#define VT_SHELL_MAX 2048

/*
 * A command from its words: VT_SHELL("virsh edit %s", domain). Each %s stays within one word,
 * whatever it contains; the only other conversion is %u. A command is never cut: it is "" if it
 * does not fit. The result of VT_SHELL lasts until the end of the block or `if` that it stands in.
 */
#define VT_SHELL(...) vt_shell((char[VT_SHELL_MAX]){""}, VT_SHELL_MAX, __VA_ARGS__)
const char *vt_shell(char *out, size_t cap, const char *words, ...)
    __attribute__((format(printf, 3, 4)));

/* Writes text as one word. */
void vt_shell_word(FILE *out, const char *text);

#endif
