/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Private declarations that the source files of the store share. */
#ifndef VMTWIN_MIRROR_STORE_INTERNAL_H
#define VMTWIN_MIRROR_STORE_INTERNAL_H

#include "mirror/store/store.h"

#define STORE_TABLE_BITS 16 /* the initial size of each table of inodes */

/* Inodes that are listed to be flushed one by one. If there are more, the next flush is one of the
 * whole store. */
#define STORE_LISTED_MAX 4096u

/* Above this number of open descriptors, the least recently used ones are closed. */
#define STORE_FDS_MAX 2048
/* Descriptors that cannot be closed yet may raise the total to this; see store_crowded. */
#define STORE_FDS_CROWD 6144

/*
 * Closing the last descriptor of a deleted file frees its blocks. From this size on, that may take
 * long.
 */
#define STORE_LARGE_BLOCKS 2048 /* of 512 bytes */

struct store {
	void (*end_file)(void *ctx, int fd);
	void *end_ctx;
	void (*flush_file)(void *ctx, struct store_inode *inode);
	void *flush_ctx;
	store_change change;
	void *change_ctx;
	store_shrink shrink;
	void *keeper;
	bool making_room;
	/* open_inodes counts the inodes that have descriptors. */
	unsigned fds, fds_limit, open_inodes;
	/* The most and the least recently used open inodes. The root is not in this list. */
	struct store_inode *hot, *cold;
	/*
	 * A descriptor on the store's file system, for opening by handle; -1 if that is impossible.
	 */
	int mount_fd;
	struct store_inode *root;
	dev_t dev;
	/* Reports the write errors since it was opened: see store_flush_whole. */
	int whole_fd;
	struct store_inode *dirty_files, *dirty_dirs;
	uint32_t listed; /* the number of inodes in these two lists */
	/* The number of names in the store when it was opened. */
	uint64_t names;
	/* Some dirty inodes are in neither list, so the whole store must be flushed. */
	bool unlisted;
	struct vt_hash by_ino, by_id;
};

struct store_check {
	char bad[METAOP_NAME_MAX + 1];
};

/*
 * Finds or creates the inode of the O_PATH descriptor fd, and takes over fd even on failure. Sets
 * *out to a new reference and fills *st. Returns 0, or a negative errno (-EXDEV: another file
 * system).
 */
int store_adopt(struct store *s, int fd, struct store_inode **out, struct stat *st);

struct dirent;
/* Returns the type (DT_REG, DT_DIR, ...) of an entry that readdir has read from dir. */
unsigned char store_entry_type(int dir, const struct dirent *e);

/* ---- fd.c ---- */

/*
 * Tests whether inodes can be opened by handle. If not, it sets mount_fd to -1, and the descriptors
 * of known files stay open.
 */
void store_fd_probe(struct store *s);
/* Makes the O_PATH descriptor fd the inode's own. It may close others to stay within the limit. */
void store_fd_take(struct store_inode *inode, int fd);
/*
 * Closes the data descriptors of an inode that is being freed. Returns its O_PATH descriptor, which
 * the caller closes, or -1 if it has none.
 */
int store_fd_leave(struct store_inode *inode);

#endif
