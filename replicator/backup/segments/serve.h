/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What split.c and join.c share: a child process that shows a directory through FUSE, read-only,
 * with some of its files changed. Only root may enter the mount.
 */
#ifndef VMTWIN_BACKUP_SEGMENTS_SERVE_H
#define VMTWIN_BACKUP_SEGMENTS_SERVE_H

#include <fuse.h>
#include <stdbool.h>

#include "base/log.h"

struct serve_options {
	const char *source; /* becomes the child's working directory, before `at` may cover it */
	const char *at;
	const char *name; /* of the process, and the mount's type */
	const struct fuse_operations *operations;
	void *ctx; /* the operations get it from serve_context(), as it is at the fork */
	bool has_threads;
};

/*
 * Forks the child, which ends with this process at the latest. Returns its pid when it has mounted,
 * or a negative errno with a message in `fail`.
 */
pid_t serve_start(const struct serve_options *options, struct vt_fail *fail);
/* Ends the child and takes its mount away. Returns false if it had ended before. */
bool serve_stop(pid_t pid, const char *at);

/* ---- in the child: operations that show the source as it is ---- */

void *serve_context(void);
void *serve_init(struct fuse_conn_info *connection, struct fuse_config *config);
int serve_getattr(const char *path, struct stat *st);
int serve_readlink(const char *path, char *out, size_t cap);
/* Lists the directory, without the paths for which hides() returns true. */
int serve_readdir(const char *path, void *out, fuse_fill_dir_t fill,
		  bool (*hides)(const char *path));
/* Returns a descriptor for serve_read(), or a negative errno. */
int serve_open(const char *path);
int serve_read(int fd, char *out, size_t length, off_t offset);

#endif
