/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Shared by the files of the store only. */
#ifndef VMTWIN_MIRROR_STORE_INTERNAL_H
#define VMTWIN_MIRROR_STORE_INTERNAL_H

#include "mirror/store/store.h"

#define VS_TABLE_BITS 16 /* of each table of inodes, at first */

/* Inodes that are listed to be flushed one by one. If there are more, the next flush is one of the
 * whole store. */
#define VS_LISTED_MAX 4096u

/* Descriptors open at a time; above it those used longest ago are closed. */
#define VS_FDS_MAX 2048
/* Those that can't be closed yet may be so many more. */
#define VS_FDS_CROWD 6144

/* Closing the last descriptor of a file without a name frees its blocks: of one this large it may
 * take long. */
#define VS_LARGE_BLOCKS 2048 /* of 512 bytes */

struct vs_store {
	void (*end_file)(void *ctx, int fd);
	void *end_ctx;
	void (*flush_file)(void *ctx, struct vs_inode *inode);
	void *flush_ctx;
	vs_shrink shrink;
	void *keeper;
	bool making_room;
	unsigned fds, fds_limit, open_inodes; /* inodes: that have any of them */
	struct vs_inode *hot, *cold;	      /* of those, by last use; the root isn't among them */
	/* of the store's file system, to open by handle; -1: that can't be */
	int mount_fd;
	struct vs_inode *root;
	dev_t dev;
	int whole_fd; /* told of write errors since it was opened: see vs_flush_whole */
	struct vs_inode *dirty_files, *dirty_dirs;
	uint32_t listed; /* in these two */
	uint64_t names;	 /* there were when the store was opened */
	bool unlisted;
	struct vt_hash by_ino, by_id;
};

struct vs_check {
	char bad[MO_NAME_MAX + 1];
};

/* Finds or makes the inode of an O_PATH descriptor, which is taken over in every case. */
int vs_adopt(struct vs_store *s, int fd, struct vs_inode **out, struct stat *st);

/* Of an entry that readdir gave: DT_REG, DT_DIR, ... */
struct dirent;
unsigned char vs_entry_type(int dir, const struct dirent *e);

/* ---- fd.c ---- */

/* Whether inodes can be opened by handle: without, a known file's descriptor stays open. */
void vs_fd_probe(struct vs_store *s);
/* fd, O_PATH, is this inode's from now on. */
void vs_fd_take(struct vs_inode *inode, int fd);
/* The inode ends: gives back its O_PATH descriptor, or -1, and closes the others. */
int vs_fd_leave(struct vs_inode *inode);

#endif
