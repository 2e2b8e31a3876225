/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A list of renames, in its file and in a frame. Each is a letter (r: renamed, x: exchanged) and
 * two paths below the unit's directory, each of them ended by a NUL.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_RENAMES_H
#define VMTWIN_PROTOCOL_WIRE_RENAMES_H

#include <stdbool.h>

#include "base/data/buf.h"

#define RENAMES_MAX 32768 /* bytes of a list */

struct rename_note {
	bool exchanged;
	const char *from, *to; /* unchecked: the user must validate each component */
};

/* Appends one rename to w. */
void renames_put(struct vt_wbuf *w, const struct rename_note *note);
/*
 * Reads the next rename from r; its paths point into r's bytes. Returns 0, or -EBADMSG at the end
 * of the list or at an invalid entry.
 */
int renames_get(struct rename_note *note, struct vt_rbuf *r);

#endif
