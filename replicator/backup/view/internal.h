/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server process of a view, which is a copy-on-write snapshot. One thread saves the data that
 * the worker is about to overwrite (server.c), and the other answers the readers (mount.c). They
 * share the files (files.c).
 *
 * A grain is copied aside, then marked, and only then overwritten. A reader reads the live file
 * first and checks the mark afterwards, so it gets the old bytes without a lock.
 */
#ifndef VMTWIN_BACKUP_VIEW_INTERNAL_H
#define VMTWIN_BACKUP_VIEW_INTERNAL_H

#include <stdatomic.h>
#include <sys/stat.h>

#include "backup/view/view.h"

#define VIEW_NAMES_MAX 4096

/* What the server reports to its parent, in shared memory. */
struct view_shared {
	time_t moment;
	uint64_t data_bytes;
	_Atomic uint64_t read_bytes;
	bool lasted;
	struct vt_fail fail;
	struct view_birth birth[VIEW_NAMES_MAX]; /* in the order of the server's files */
	size_t written_bytes;
	uint8_t written[STORE_WRITTEN_MAX];
};

struct view_file {
	uint64_t inode, size;
	int live;		/* the store's file, as it is now */
	_Atomic int saved;	/* a nameless file with the old grains, each at its place; or -1 */
	_Atomic uint8_t *marks; /* a bit for each grain: its old content is in `saved` */
};

struct view_name {
	char *path, *link; /* "/dir/file"; where a symbolic link leads */
	struct stat st;
	struct view_file *file;
};

struct view_server {
	const struct view_options *options;
	const char *directory;
	struct view_shared *shared;
	int parent, worker, store; /* two sockets and a directory */
	atomic_bool given_up;
	size_t names, files;
	struct view_name name[VIEW_NAMES_MAX]; /* sorted */
	struct view_file file[VIEW_NAMES_MAX];
};

/* Connects to the worker and serves the view until it ends, then exits the process (server.c). */
void view_serve(struct view_server *s) __attribute__((noreturn));
/*
 * Ends the view with an error: records the negative errno `code` and the formatted message for the
 * parent, and exits the process.
 */
void view_die(struct view_server *s, int code, const char *fmt, ...)
    __attribute__((format(printf, 3, 4), noreturn));
/*
 * Returns true if neither the worker nor the server has given this view up, so that nothing was
 * overwritten without being saved.
 */
bool view_is_intact(const struct view_server *s);
/* Returns true if the file system of `dir` has `bytes` free beyond the reserve for the VM. */
bool view_has_room(int dir, uint64_t bytes);
/* Sets the calling thread's nice value and its I/O priority `disk`, from 0 (most urgent) to 7. */
void view_set_priority(int nice, int disk);

/*
 * Records all names in the unit's data in s->name, and opens its files (names.c). Call it at the
 * moment that the view is to show. Returns 0, or a negative errno: -EMFILE if there are more than
 * VIEW_NAMES_MAX names.
 */
int view_list_names(struct view_server *s);
/* Returns the view's entry for `path`, such as "/dir/file", or NULL if there is none. */
const struct view_name *view_find_name(const struct view_server *s, const char *path);

/* ---- files.c ---- */
/* Returns the view's file with this inode number, or NULL if there is none. */
struct view_file *view_file_of(struct view_server *s, uint64_t inode);
/*
 * Initialises `f` for the file `name` in `dir`, whose attributes are `st`, and opens it for
 * reading. Returns 0, or a negative errno.
 */
int view_file_open(struct view_file *f, int dir, const char *name, const struct stat *st);
/*
 * Saves the old content of the grains in this byte range, unless they are saved already, in a
 * nameless file in `dir`. Only one thread may call it. Returns 0, or a negative errno.
 */
int view_file_save(struct view_file *f, int dir, uint64_t offset, uint64_t length);
/*
 * Reads up to `length` bytes, at most VIEW_PIECE, of the file as it was at the view's moment. Only
 * one thread may call it. Returns the number of bytes read, 0 at the end of the file, or a negative
 * errno.
 */
int view_file_read(const struct view_file *f, char *out, size_t length, uint64_t offset);
/*
 * Returns the offset of the next data (SEEK_DATA) or hole (SEEK_HOLE) at or after `offset`, the
 * file's size if there is none, or a negative errno.
 */
off_t view_file_seek(const struct view_file *f, off_t offset, int whence);

/*
 * The readers' thread (mount.c). Mounts the view of `server`, a struct view_server, notifies the
 * parent, and answers FUSE requests. It never returns.
 */
void *view_mount(void *server);

#endif
