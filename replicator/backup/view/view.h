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
 * Ends the view, unmounts it and removes its directory. Returns 0 if the view was intact until now.
 * Otherwise returns a negative errno, and `fail` says what has ended it earlier.
 */
int view_close(struct view *v, struct vt_fail *fail);

#endif
