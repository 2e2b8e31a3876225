/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tracks the segments that were written since this host last hashed its copy for backups
 * (docs/internals/BACKUPS.md). No write waits for that. The set's file is always behind, and names
 * the map of changes and the activity log that have the rest. Nothing is tracked before the first
 * hashing.
 */
#ifndef VMTWIN_MIRROR_PATH_CHANGES_WRITTEN_H
#define VMTWIN_MIRROR_PATH_CHANGES_WRITTEN_H

#include "mirror/path/pipeline.h"
#include "mirror/store/written.h"

struct written {
	struct store_written *set; /* NULL: it is not known what was written */
	uint64_t table;		   /* the id of the table of hashes that the set belongs to */
	/* While a view's reader makes the next table: */
	struct store_written *next_set;
	uint64_t next_table;

	/* One round of writing: the bytes, the file's name, and a flush of the directory. */
	struct ring_op io;
	bool writing, again;
	int fd;
	uint8_t *bytes;
	size_t len;
	uint64_t coming_log; /* the next activity log, as the last round has named it */
};

/* ---- for views; all of them do nothing where no map of changes can be kept ---- */

/*
 * Returns a file in memory with the encoded set, which the caller closes, or -1. Its head offers
 * the id next_table, which must be random.
 */
int written_export(const struct data_path *path, uint64_t next_table);
/* Notes that a table with this id is made of the data as it is now. No change may be running. */
void written_hashing_begins(struct data_path *path, uint64_t next_table);
/*
 * Notes that this table is durable or, if is_stored is false, will not come. Does nothing unless it
 * is the one that has begun last.
 */
void written_hashing_ends(struct data_path *path, uint64_t next_table, bool is_stored);

/* ---- for changes/ ---- */

/* Loads the set, if the map and the activity log complete it, and follows the store from now on. */
void written_open(struct data_path *path);
/*
 * Returns true if the activity log with this id may replace the present one. Otherwise it has the
 * set written first, and calls activity_log_write afterwards.
 */
bool written_allows_log(struct data_path *path, uint64_t id);
/* Writes the set for the last time if `whole`, as changes_close defines it. Else it removes it. */
void written_close(struct data_path *path, bool whole);
/* Frees the sets, and leaves the file as it is. */
void written_free(struct data_path *path);

#endif
