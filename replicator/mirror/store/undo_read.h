/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads an undo file, and distinguishes a torn end from damage (docs/internals/DISK-FORMAT.md). */
#ifndef VMTWIN_MIRROR_STORE_UNDO_READ_H
#define VMTWIN_MIRROR_STORE_UNDO_READ_H

#include <sys/types.h>

#include "mirror/store/undo.h"
#include "mirror/store/undo_record.h"

struct undo_reader {
	/* Reads at `at`. Returns the count, short only at the end, or a negative errno. */
	ssize_t (*read)(void *ctx, uint8_t *out, size_t length, uint64_t at);
	void *ctx;
	uint64_t at; /* where the next record begins; 0 at first */
	bool marked; /* the file has marks; false at first */
	struct undo_head head;
	uint8_t record[UNDO_HEAD + STORE_UNDO_GRAIN];
	uint8_t window[STORE_UNDO_GRAIN];
};

enum undo_found {
	UNDO_END,    /* perhaps a torn one: nothing was overwritten for the rest */
	UNDO_GRAIN,  /* head describes it, and its content is at record + UNDO_HEAD */
	UNDO_DAMAGED /* at `at`: something was overwritten whose old content is lost */
};

/*
 * Reads the next grain's record, skipping marks. Returns an enum undo_found, or the negative errno
 * of a failed read.
 */
int undo_next(struct undo_reader *r);

#endif
