/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The store: the unit's real files, with one object for each inode. They are reached through
 * descriptors only (O_PATH, reopened through /proc/self/fd). No name leads out of the store:
 * symlinks are not followed, and mounts inside are not entered. FUSE and the applier share this one
 * table.
 */
#ifndef VMTWIN_MIRROR_STORE_STORE_H
#define VMTWIN_MIRROR_STORE_STORE_H

#include <errno.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

#include "base/data/hash.h"
#include "base/log.h"
#include "protocol/wire/metaop.h"

#define STORE_DEPTH_MAX 64 /* directories inside each other */
#define STORE_PROC_PATH 32
/*
 * The directory beside the data where verifications and resyncs keep what they have replaced, in
 * one subdirectory for each run.
 */
#define STORE_REPLACED "replaced"
#define STORE_HANDLE_MAX 40 /* bytes; ext4 has 8, XFS 12, btrfs up to 40 */

struct store;

enum store_dirty_flag { STORE_DATA = 1, STORE_META = 2 }; /* what a flush has to make durable */

struct store_inode {
	struct store *store;
	struct vt_hash_link by_ino, by_id;	     /* in the store's two tables */
	struct store_inode *dirty_next, *dirty_prev; /* list of dirty inodes */
	struct store_inode *hotter, *colder;	     /* list of inodes with open descriptors */
	struct store_inode *repair_next;	     /* of the data path: see repair.c */
	uint64_t repair_start, repair_end, repair_after_ns;
	uint64_t ino;	  /* inode number; unique, since one without a name is never closed */
	uint64_t id;	  /* session's id, 0: none */
	uint64_t lookups; /* held by the kernel's FUSE client */
	/* In a live move QEMU has opened the file for reading; its open for writing has to wait. */
	bool reopens;
	bool is_disk;  /* its last write had O_DIRECT */
	bool is_qcow2; /* by its first bytes, when they were last read or written */
	/* One is being made, or a host's file system cannot make one: see fuse/reserve.c. */
	bool gets_no_reserve;
	bool zeroing_refused; /* QEMU will ask for plain space next */
	uint32_t opens;	  /* open by the FUSE client */
	uint32_t qemus;	  /* of those, by QEMU for writing */
	uint32_t refs;	  /* held by operations, which may be using its data descriptors */
	uint32_t kept;	  /* held by lists of files */
	uint32_t syncing; /* flushes of it in flight */
	uint32_t zeroing; /* fallocate() calls on it in flight */
	uint64_t reaches; /* its size is known to be at least this */
	mode_t mode;	  /* type bits are valid, others may be old */
	uint8_t dirty_flags;
	bool in_dirty, in_repair, timed; /* timed: written since its times were last replicated */
	bool was_cut;			 /* the last change of size has shortened it */
	/* its data descriptors are read-only: see store_write_fd */
	bool read_only;
	/* O_PATH; -1: closed, to be opened again by its handle. See store_fd */
	int fd;
	int handle_type;
	uint8_t handle_len, handle[STORE_HANDLE_MAX];
	int direct_fd, buffered_fd; /* -1: not open; -2: cannot be opened */
	uint32_t align, mem_align;  /* for direct_fd: of offset and length, of memory */
};

/*
 * Opens the store at data_dir as *store, to be closed with store_close. It refuses a path that is
 * missing or no directory, or that contains device nodes or other mounts. Returns 0, or a negative
 * errno; then fail names the unit and the remedy.
 */
int store_open(struct store **store, const char *unit, const char *data_dir, struct vt_fail *fail);
/* Closes the store, and frees all its inodes. Accepts NULL. */
void store_close(struct store *store);
/*
 * Sets the callback that receives the last descriptor of a large deleted file. It must close fd
 * without blocking the caller: the kernel then frees the blocks, which takes seconds if there are
 * many extents. With NULL such descriptors are closed at once, like all others.
 */
void store_on_end(struct store *store, void (*end)(void *ctx, int fd), void *ctx);
/*
 * Sets the callback for when too many descriptors are open, and an inode must keep its own until
 * its data is durable. It must flush the inode, soon or at once, with store_flush_begin and
 * store_flush_end. With NULL the inode stays open until somebody asks for a flush.
 */
void store_on_crowd(struct store *store, void (*flush)(void *ctx, struct store_inode *inode),
		    void *ctx);
/*
 * Receives a byte range [start, end) of the file `ino` whose content is about to change.
 */
typedef void (*store_change)(void *ctx, uint64_t ino, uint64_t start, uint64_t end);
/* Sets the callback for store_note_change and for truncations, or with NULL removes it. */
void store_on_change(struct store *store, store_change change, void *ctx);
/* Announces a change of content. Whoever writes to a file of the store must call it first. */
void store_note_change(const struct store_inode *inode, uint64_t start, uint64_t end);
/*
 * Returns true if files are written faster than they are flushed, so that too many descriptors are
 * open. Writers must then wait for some flushes.
 */
bool store_crowded(const struct store *store);

/* Returns the inode of the store's root directory, without taking a reference. */
struct store_inode *store_root(struct store *s);
/*
 * Looks up name in the directory parent, sets *out to a new reference, and fills *st. Returns 0, or
 * a negative errno such as -ENOENT, -EXDEV (another mount), -EINVAL (bad name) or -ENAMETOOLONG.
 */
int store_lookup(struct store *s, struct store_inode *parent, const char *name,
		 struct store_inode **out, struct stat *st);
/* Takes a reference, which also keeps the inode's descriptors open. Returns inode. */
struct store_inode *store_ref(struct store_inode *inode);
/* Releases a reference; an inode with no other holder and no id is freed. Accepts NULL. */
void store_unref(struct store_inode *inode);
/* Keeps the inode alive like store_ref, but lets its descriptors be closed. For long file lists. */
void store_keep(struct store_inode *inode);
/* Undoes one store_keep. This may free the inode. */
void store_unkeep(struct store_inode *inode);
/* Subtracts n lookups that the FUSE client has forgotten. This may free the inode. */
void store_forget(struct store_inode *inode, uint64_t n);
/* Reads the inode's attributes into *st. Returns 0, or a negative errno. */
int store_stat(struct store_inode *inode, struct stat *st);

/*
 * Descriptors are a cache: any number of files may be known, some thousands are open. What these
 * return is good for the next few calls, not to be kept.
 */
/* Returns the inode's O_PATH descriptor, which the store owns, or a negative errno. */
int store_fd(struct store_inode *inode);
/*
 * Opens name in dir like openat(), adding O_CLOEXEC; mode is for a file that is created. Returns a
 * descriptor that the caller closes, or a negative errno.
 */
int store_fd_at(struct store_inode *dir, const char *name, int flags, mode_t mode);
/*
 * Writes "/proc/self/fd/N" into out[STORE_PROC_PATH], and returns out. The path opens or changes
 * this inode, whatever its name is.
 */
const char *store_proc_path(struct store_inode *inode, char *out);
/*
 * Returns the path of name in the directory inode, or with "" of the inode itself, relative to the
 * store's root. The result points into room, which has PATH_MAX bytes. Returns NULL if the path
 * cannot be determined, and for the root itself.
 */
char *store_path_in_unit(struct store_inode *inode, const char *name, char *room);
/*
 * Returns true if the inode is known to have a name, because its descriptor was closed. False
 * proves nothing.
 */
static inline bool store_has_name(const struct store_inode *inode)
{
	return inode->fd < 0;
}

/*
 * Returns the inode with this number, without taking a reference, or NULL if it is not in the
 * table. Every inode that has an id is in the table.
 */
struct store_inode *store_by_ino(const struct store *s, uint64_t ino);
/* Returns the inode with this session id, without taking a reference, or NULL. */
struct store_inode *store_by_id(struct store *s, uint64_t id);
/* Sets the inode's session id, which keeps it alive. 0 removes the id, and may free the inode. */
void store_set_id(struct store_inode *inode, uint64_t id);
/* Removes the session ids of all inodes, and frees those that nothing else holds. */
void store_clear_ids(struct store *s);

/*
 * Returns the inode's buffered descriptor for reading and flushing, or a negative errno. The store
 * opens it on first use, and owns it.
 */
int store_data_fd(struct store_inode *inode);
/*
 * Returns the inode's buffered descriptor for writing, which the store owns, or a negative errno.
 * The error may concern only this file: see store_protected.
 */
int store_write_fd(struct store_inode *inode);
/*
 * Returns true if the negative errno res means that nobody may write this file, which says nothing
 * about its disk: chattr +i or +a, a running program, a swap file in use.
 */
static inline bool store_protected(int res)
{
	return res == -EPERM || res == -EACCES || res == -ETXTBSY;
}
/* Returns true if the inode is immutable or append-only (chattr +i or +a). */
bool store_is_protected(struct store_inode *inode);
/*
 * Clears the inode's immutable and append-only flags, for a copy that has to become equal to the
 * peer's. Returns true if it had one of them and clearing succeeded.
 */
bool store_unprotect(struct store_inode *inode);
/*
 * Returns the inode's O_DIRECT descriptor for writing, which the store owns. Returns -1 if there is
 * none, or if offset, length or mem is not aligned for it.
 */
int store_direct_fd(struct store_inode *inode, uint64_t offset, uint64_t length, const void *mem);
/* Returns the alignment in bytes that direct I/O needs, or 0 if the file cannot have direct I/O. */
uint32_t store_direct_align(struct store_inode *inode);
/* Closes the inode's data descriptors, unless it is open, referenced or being flushed. */
void store_release_data(struct store_inode *inode);

/*
 * Is called before a file is truncated from old_size to size. Returns 0 to allow that, or a
 * negative errno to refuse it.
 */
typedef int (*store_shrink)(void *ctx, struct store_inode *inode, uint64_t size, uint64_t old_size);
/* Registers the keeper of the older copy: shrink is called with ctx before a file shrinks. */
void store_set_older_owner(struct store *store, void *ctx, store_shrink shrink);
/* Returns the ctx given to store_set_older_owner, or NULL if there is none. */
void *store_older_owner(const struct store *store);

/*
 * Marks what a later flush must make durable (enum store_dirty_flag). A listed inode stays alive.
 */
void store_dirty(struct store_inode *inode, uint8_t dirty_flags);
/*
 * Clears the inode's dirty flags without a flush, as a file without a name need not become durable.
 * The caller holds a reference.
 */
void store_clean(struct store_inode *inode);
/*
 * Marks everything in the store as dirty. This is for a start, since the previous writer may not
 * have flushed. Returns 0, or a negative errno.
 */
int store_dirty_tree(struct store *s);
/*
 * Returns true if more names and attributes were changed than the dirty lists hold, so that only a
 * flush of the whole store makes them durable.
 */
bool store_whole_due(const struct store *s);
/* Notes that a flush of the whole store begins. It covers what was changed before this call. */
void store_whole_begin(struct store *s);
/* Notes that the flush of the whole store has ended. Unless ok, another one is due. */
void store_whole_end(struct store *s, bool ok);
/* Returns a descriptor for store_flush_whole, which the caller closes, or a negative errno. */
int store_whole_fd(const struct store *s);
/*
 * Flushes the whole store, given a descriptor from store_whole_fd. This may block for long, so call
 * it in a separate thread. Returns 0, or a negative errno.
 */
int store_flush_whole(int fd);
/* Returns the first dirty directory if dirs, else the first other dirty inode; NULL if none. */
struct store_inode *store_dirty_first(struct store *s, bool dirs);
/*
 * Notes that a flush of the inode begins. Returns its dirty flags, and clears them. The inode stays
 * in the dirty list until store_flush_end.
 */
uint8_t store_flush_begin(struct store_inode *inode);
/*
 * Notes that a flush has ended; dirty_flags is what store_flush_begin returned. Unless ok, the
 * inode is dirty again. This may free the inode.
 */
void store_flush_end(struct store_inode *inode, uint8_t dirty_flags, bool ok);

/*
 * Receives one name of a walk. inode and st describe the name itself; symlinks are not followed. A
 * negative result ends the walk.
 */
typedef int (*store_visit)(void *ctx, struct store_inode *parent, const char *name,
			   struct store_inode *inode, const struct stat *st);
/*
 * Calls visit for each name in the store: parents before children, otherwise in no order. Returns
 * 0, visit's negative result, or a negative errno (-ELOOP: deeper than STORE_DEPTH_MAX).
 */
int store_walk(struct store *s, store_visit visit, void *ctx);
/* A walk in steps, for a thread with other work: walking many files may take many seconds. */
struct store_walker;
/* Creates *walker, which the caller frees with store_walk_end. Returns 0, or a negative errno. */
int store_walk_begin(struct store_walker **walker, struct store *s, store_visit visit, void *ctx);
/*
 * Continues the walk until the time until_ns (CLOCK_BOOTTIME), for at least one name. Returns 1 if
 * there is more, 0 if it is complete, or a negative error, which ends the walk.
 */
int store_walk_on(struct store_walker *walker, uint64_t until_ns);
/* Frees the walker, whether or not the walk is complete. Accepts NULL. */
void store_walk_end(struct store_walker *walker);
/*
 * Returns true if the tree stays within STORE_DEPTH_MAX when from/name is moved into parent or, if
 * from is NULL, when a new directory is made in parent. A name that does not exist fits.
 */
bool store_fits(struct store_inode *from, const char *name, struct store_inode *parent);

/*
 * Applies the change op to this store. parent, parent2 and file are the inodes of its ids, or NULL
 * where it has none. *made gets a reference to a created or linked inode, else NULL. Returns 0, or
 * a negative errno. After an error nothing was changed, except that a METAOP_SETATTR of several
 * attributes may have set the first ones.
 */
int store_exec(struct store *s, const struct metaop_op *op, struct store_inode *parent,
	       struct store_inode *parent2, struct store_inode *file, struct store_inode **made);
/* Removes parent/name recursively. Returns 0, or a negative errno. */
int store_remove_tree(struct store *s, struct store_inode *parent, const char *name);

#endif
