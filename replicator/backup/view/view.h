/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A view: a read-only folder that shows all of a unit's files as they were at one moment, while the
 * mirror goes on. A child process serves it. When it cannot keep up, the view ends, and its readers
 * get errors from then on, never other bytes.
 */
#ifndef VMTWIN_BACKUP_VIEW_VIEW_H
#define VMTWIN_BACKUP_VIEW_VIEW_H

#include <sys/types.h>

#include "base/conf/unitconf.h"
#include "mirror/store/written.h"

/* The most bytes that are read at once. Only whole pieces are shown as holes. */
#define VIEW_PIECE (1u << 20)

struct view_options {
	const struct vt_unitconf *unit;
	/*
	 * The mount point, or NULL to have one chosen. The caller must make sure that nobody else
	 * uses that name. The directory is created, and removed at the end. Only root may enter it.
	 */
	const char *directory;
	/* read limit; with 0, readers are limited only to half of the disk's time */
	uint64_t bytes_per_s;
	const char *run_dir; /* NULL: VT_RUN_DIR */
	bool hashes;	     /* the caller means to call view_note_hashed() */
};

struct view {
	char directory[VT_PATH_MAX];
	time_t moment;
	uint64_t data_bytes; /* disk space that the files occupy */
	int end_fd;	     /* becomes readable when the view has ended by itself */
	pid_t server;
	struct view_shared *shared;
};

/*
 * Mounts a view of this host's copy of the unit at v->directory. It lasts until view_close(), or
 * until this process ends at the latest. Returns 0, or a negative errno with a message in `fail`.
 */
int view_open(struct view *v, const struct view_options *options, struct vt_fail *fail);
/* Returns the number of bytes that readers have read from the open view so far. */
uint64_t view_bytes_read(const struct view *v);
/*
 * Returns the segments that were written between the table of hashes that *head names and the
 * view's moment. The caller frees them. Returns NULL if the mirror cannot track them.
 */
struct store_written *view_written(const struct view *v, struct store_written_head *head);
/* The birth time, in nanoseconds, tells a file from earlier ones that had its inode number. */
struct view_birth {
	uint64_t inode, ns;
};
/* Returns that of a file in a store, or zeros if it is not known. */
struct view_birth view_birth_at(const char *path);
/* Returns the birth time of the view's file with this inode number, or 0. */
uint64_t view_birth_of(const struct view *v, uint64_t inode);
/* Tells the mirror that the table of hashes of this view is durable, with the id next_table. */
void view_note_hashed(const struct view *v);
/*
 * Ends the view, unmounts it and removes its directory. Returns 0 if the view was intact until now.
 * Otherwise returns a negative errno, and `fail` says what has ended it earlier.
 */
int view_close(struct view *v, struct vt_fail *fail);

#endif
