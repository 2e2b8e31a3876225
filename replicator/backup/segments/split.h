/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shows an engine what it is to save: a directory with a view, in which each large file is empty,
 * and its segments beside it. A segment is read only if the engine asks for it, and the engine
 * never gets bytes that do not have the hash of their name.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_SPLIT_H
#define VMTWIN_BACKUP_SEGMENTS_SPLIT_H

#include <stdatomic.h>

#include "backup/segments/hashing.h"

struct split_options {
	const char *source; /* has the view as SEGMENTS_FILES */
	const char *at;	    /* is created, and removed at the end. It must outlast the split */
	const struct hashing *hashing;
	uint64_t bytes_per_s; /* 0: no limit */
};

struct split {
	uint64_t total_bytes; /* of all segments */
	struct split_shared {
		/* How far the engine has come, counting the segments that it has skipped. */
		_Atomic uint64_t passed_bytes;
		struct vt_fail fail;
	} * shared;
	/* private */
	const char *at;
	pid_t pid;
};

/* Mounts it. Returns 0, or a negative errno with a message in `fail`. */
int split_open(struct split *s, const struct split_options *options, struct vt_fail *fail);
/*
 * Unmounts it. Returns 0 if the engine has got all that it has asked for. Otherwise returns a
 * negative errno with a message in `fail`: -EILSEQ if a segment has strayed since it was hashed.
 */
int split_close(struct split *s, struct vt_fail *fail);

#endif
