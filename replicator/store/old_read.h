/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads a file of old bytes, and tells its torn end from damage (docs/DISK-FORMAT.md). */
#ifndef VMTWIN_STORE_OLD_READ_H
#define VMTWIN_STORE_OLD_READ_H

#include <sys/types.h>

#include "store/old.h"
#include "store/old_record.h"

struct or_reader {
	/* As many bytes as the file has there, or negative errno. */
	ssize_t (*read)(void *ctx, uint8_t *out, size_t length, uint64_t at);
	void *ctx;
	uint64_t at; /* where the next record begins; 0 at first */
	bool marked; /* the file has marks; false at first */
	struct or_head head;
	uint8_t record[OR_HEAD + VS_OLD_GRAIN];
	uint8_t window[VS_OLD_GRAIN];
};

enum or_found {
	OR_END,	   /* perhaps a torn one: nothing was overwritten for the rest */
	OR_GRAIN,  /* head describes it, and its content is at record + OR_HEAD */
	OR_DAMAGED /* at `at`: something was overwritten whose old content is lost */
};

/* enum or_found, or the error of a read. */
int or_next(struct or_reader *r);

#endif
