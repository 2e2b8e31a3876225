/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Encodes and decodes streams in base64, in lines as base64(1) writes them. */
#ifndef VMTWIN_BASE_TEXT_BASE64_H
#define VMTWIN_BASE_TEXT_BASE64_H

#include <stdbool.h>
#include <stdio.h>

/* Encodes all of in to out, in lines of 76 characters. Returns true, or false on an error. */
bool vt_base64_encode(FILE *in, FILE *out);
/* Decodes all of in to out. Returns true, or false on an I/O error or invalid base64. */
bool vt_base64_decode(FILE *in, FILE *out);

#endif
