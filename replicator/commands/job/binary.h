/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Errands and relayed jobs carry only text, so binary data goes as lines of base64. */
#ifndef VMTWIN_COMMANDS_JOB_BINARY_H
#define VMTWIN_COMMANDS_JOB_BINARY_H

#include <stdbool.h>
#include <stdio.h>

/* Prints the bytes as base64(1) does, and flushes `out`. Returns false if that fails. */
bool binary_encode(FILE *out, const void *bytes, size_t count);
/*
 * Writes the bytes that such a text stands for, and flushes `out`. Returns false if that fails. A
 * text that is damaged is refused as a whole.
 */
bool binary_decode(FILE *out, const char *text, size_t length);

#endif
