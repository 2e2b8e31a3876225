/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Brings this host's table of hashes up to the moment of a view. It reads the segments that were
 * written, and a share of the others, because one write that nobody has noted would spoil every
 * later backup. A segment that differs although it was not written is called a stray.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_HASHING_H
#define VMTWIN_BACKUP_SEGMENTS_HASHING_H

#include "backup/segments/hashes.h"
#include "backup/view/view.h"

#define HASHING_NIGHTS 7 /* within so many, each segment is read again */

/* A file of the view that is saved as segments. */
struct large_file {
	char *path; /* below the view's directory */
	int fd;	    /* While it is open, the kernel keeps what was read for the engine. */
	uint64_t folder;
	struct hashed_file *hashed;
	const struct hashed_file *former; /* as the last table had it; or NULL */
};

struct hashing {
	/* Set by the caller: */
	const struct view *view;
	const char *store;
	int64_t night_began; /* 0: no share of the unwritten segments is read */
	uint64_t share_ms;   /* the rest of the share is left to a later run after so long; or 0 */
	/* The time of the last finding that hashes were wrong. Each has all read again, once. */
	int64_t doubt;
	bool is_in_doubt; /* no verification has followed that yet, so strays are remembered */
	bool reads_all;
	/* Is called after each segment. A negative errno, with `fail` set, ends the hashing. */
	int (*on_progress)(const struct hashing *h, struct vt_fail *fail);
	void *ctx;

	/* Results: */
	GArray *files; /* of struct large_file, by folder */
	struct hashes *table;
	uint64_t data_bytes; /* the disk space of all files that a backup takes */
	uint64_t due, done;  /* segments to be read */
	struct strays {
		uint64_t count;
		const char *path; /* of the first one */
		uint64_t offset;
		int64_t since; /* all were still right at this moment */
	} strays;

	/* private */
	struct hashes *former;
	struct store_written *written;
	uint8_t *buffer;
};

/* Returns true for the folders in which restores keep whole VMs. No backup takes them. */
bool hashing_leaves_out(const char *path);
/*
 * Loads the last table, and finds the view's large files. Returns 0, or a negative errno with a
 * message in `fail`. Call hashing_close() in both cases.
 */
int hashing_open(struct hashing *h, struct vt_fail *fail);
/*
 * Completes h->table and h->strays. After a stray all other segments are read too. Returns 0, or a
 * negative errno with a message in `fail`.
 */
int hashing_run(struct hashing *h, struct vt_fail *fail);
/*
 * Makes h->table this host's table. Returns 0, or a negative errno; the next hashing then reads
 * again what this one has read.
 */
int hashing_store(const struct hashing *h);
void hashing_close(struct hashing *h);

/* ---- for a verification ---- */

enum hashing_verdict {
	HASHING_UNKNOWN, /* it was written since it was last hashed, or never was hashed */
	HASHING_INTACT,
	HASHING_STRAYED,
};
/*
 * Reads the segment that has this offset of a file of an open hashing, and says whether it still
 * has the hash of the last table. If it is intact, *now describes it.
 */
enum hashing_verdict hashing_judge(const struct hashing *h, const char *path, uint64_t offset,
				   struct segment *now);
/*
 * Looks that segment up in the table of a store, and reads no data. It is intact unless it was
 * hashed between the time `before` and now, and *then describes what it was.
 */
enum hashing_verdict hashing_recall(const char *store, const char *path, uint64_t offset,
				    int64_t before, struct segment *then);

#endif
