/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files as lines of text, as base64(1) writes them. False: in or out has failed, or a line is bad.
 */
#ifndef VMTWIN_BASE_TEXT_BASE64_H
#define VMTWIN_BASE_TEXT_BASE64_H

#include <stdbool.h>
#include <stdio.h>

bool vt_base64_encode(FILE *in, FILE *out);
bool vt_base64_decode(FILE *in, FILE *out);

#endif
