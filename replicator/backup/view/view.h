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

struct view_wish {
	const struct vt_unitconf *unit;
	/* Where it is mounted; NULL: at a place of its own. The caller sees to it that nobody else
	 * uses that name. The directory is made, and removed at the end. Only root may enter. */
	const char *directory;
	uint64_t bytes_per_s; /* 0: the reader is only kept to half of the disk's time */
	const char *run_dir;  /* NULL: VT_RUN_DIR */
};

struct view {
	char directory[VT_PATH_MAX];
	time_t moment;
	uint64_t data_bytes; /* that the files take on the disk */
	int end_fd;	     /* becomes readable when the view has ended by itself */
	pid_t server;
	struct view_shared *shared;
};

/* Of this host's copy. It ends with this process at the latest. 0, or negative errno with fail. */
int view_open(struct view *v, const struct view_wish *wish, struct vt_fail *fail);
uint64_t view_bytes_read(const struct view *v);
/* 0: it has lasted until now. Else fail says what has ended it. */
int view_close(struct view *v, struct vt_fail *fail);

#endif
