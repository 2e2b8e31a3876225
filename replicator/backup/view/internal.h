/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server of a view has two threads. One saves what the worker is about to overwrite (server.c),
 * the other answers the readers (mount.c). They meet in the files (files.c).
 */
#ifndef VMTWIN_BACKUP_VIEW_INTERNAL_H
#define VMTWIN_BACKUP_VIEW_INTERNAL_H

#include <stdatomic.h>
#include <sys/stat.h>

#include "backup/view/view.h"

#define VIEW_NAMES_MAX 4096
#define VIEW_PIECE (1u << 20) /* is read at once, at most */

/* What the server tells its parent. */
struct view_shared {
	time_t moment;
	uint64_t data_bytes;
	_Atomic uint64_t read_bytes;
	bool lasted;
	struct vt_fail fail;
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
	const struct view_wish *wish;
	const char *directory;
	struct view_shared *shared;
	int parent, worker, store; /* two sockets and a directory */
	atomic_bool given_up;
	size_t names, files;
	struct view_name name[VIEW_NAMES_MAX]; /* sorted */
	struct view_file file[VIEW_NAMES_MAX];
};

/* server.c. The process ends in both. */
void view_serve(struct view_server *s) __attribute__((noreturn));
void view_die(struct view_server *s, int code, const char *fmt, ...)
    __attribute__((format(printf, 3, 4), noreturn));
/* Neither side has given this view up, so nothing was overwritten that is not saved. */
bool view_holds(const struct view_server *s);
/* A view leaves the last of the disk to the VM. */
bool view_has_room(int dir, uint64_t bytes);
/* Of the calling thread; disk: from 0, the most urgent, to 7. */
void view_set_priority(int nice, int disk);

/* names.c. At the moment. 0 or negative errno; -EMFILE: too many. */
int view_list_names(struct view_server *s);
const struct view_name *view_find_name(const struct view_server *s, const char *path);

/* files.c. Each returns negative errno if it fails. */
/* The file of that inode; NULL: the view does not have it. */
struct view_file *view_file_of(struct view_server *s, uint64_t inode);
int view_file_open(struct view_file *f, int dir, const char *name, const struct stat *st);
/* Only one thread may call it. dir: where the nameless file is made. */
int view_file_save(struct view_file *f, int dir, uint64_t offset, uint64_t length);
/* Only one thread may call it. The number of bytes. */
int view_file_read(const struct view_file *f, char *out, size_t length, uint64_t offset);
/* SEEK_DATA or SEEK_HOLE. The size, if there is none. */
off_t view_file_seek(const struct view_file *f, off_t offset, int whence);

/* mount.c: the thread. It tells the parent when the view is there. */
void *view_mount(void *server);

#endif
