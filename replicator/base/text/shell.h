/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Commands that a person can paste into a shell. This is the one place that quotes. */
#ifndef VMTWIN_BASE_TEXT_SHELL_H
#define VMTWIN_BASE_TEXT_SHELL_H

#include <stdio.h>

#define VT_SHELL_MAX 2048

/*
 * A command is given as the list of its words: VT_SHELL("virsh", "edit", domain). Each stays one
 * word, whatever it contains. The result is the line that people, JSON and the other host get. It
 * is never cut: it is "" if it does not fit. The result of VT_SHELL lasts until the end of the
 * block or `if` that it stands in.
 */
#define VT_SHELL(...) VT_SHELL_TO((char[VT_SHELL_MAX]){""}, VT_SHELL_MAX, __VA_ARGS__)
#define VT_SHELL_TO(out, cap, ...) vt_shell(out, cap, (const char *const[]){__VA_ARGS__, NULL})
/*
 * Quotes the NULL-terminated words for a shell, joins them in out, and returns out. The result is
 * "" if the line does not fit.
 */
const char *vt_shell(char *out, size_t cap, const char *const *words);

/*
 * The shell's &&, | and >, which stay unquoted. They are recognised by their address, so no name
 * can be mistaken for one.
 */
extern const char VT_AND[], VT_PIPE[], VT_INTO[];

/* A word of several parts: VT_WORD("%s/%s.xml", directory, domain). Like the text of VT_SHELL(),
 * it lasts until the end of its block, and the body of an `if` is a block even without braces. */
#define VT_WORD(...) vt_word((char[VT_SHELL_MAX + 1]){""}, __VA_ARGS__)
/* Formats into out as snprintf() does, and returns out. Nothing is quoted. */
const char *vt_word(char out[VT_SHELL_MAX + 1], const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));

/* Prints text as one shell word, in single quotes if it needs them. */
void vt_shell_word(FILE *out, const char *text);

#endif
