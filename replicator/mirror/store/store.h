/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The store: the unit's real files, one object an inode, reached through descriptors only (O_PATH,
 * opened again by way of /proc/self/fd). Names never leave the store: no symlink is followed and
 * nothing mounted inside is entered. FUSE and the applier share this one table.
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

#define VS_DEPTH_MAX 64 /* directories inside each other */
#define VS_PROC_PATH 32
/* Beside the data: what verifications and resyncs have kept, in a directory for each run. */
#define VS_REPLACED "replaced"
#define VS_HANDLE_MAX 40 /* bytes; ext4 has 8, XFS 12, btrfs up to 40 */

struct vs_store;

enum vs_dirt { VS_DATA = 1, VS_META = 2 }; /* what a flush has to make durable */

struct vs_inode {
	struct vs_store *store;
	struct vt_hash_link by_ino, by_id;	  /* in the store's two tables */
	struct vs_inode *dirty_next, *dirty_prev; /* list of dirty inodes */
	struct vs_inode *hotter, *colder;	  /* list of inodes with open descriptors */
	struct vs_inode *repair_next;		  /* of the data path: see repair.c */
	uint64_t repair_start, repair_end, repair_after_ns;
	uint64_t ino;	  /* inode number; unique, since one without a name is never closed */
	uint64_t id;	  /* session's id, 0: none */
	uint64_t lookups; /* held by the kernel's FUSE client */
	bool reopens;  /* in a live move, QEMU has opened it for reading: for writing, that waits */
	bool is_disk;  /* its last write had O_DIRECT */
	bool is_qcow2; /* by its first bytes, when they were last read or written */
	uint32_t opens;	  /* open by the FUSE client */
	uint32_t refs;	  /* held by operations, which may be using its data descriptors */
	uint32_t kept;	  /* held by lists of files */
	uint32_t syncing; /* flushes of it in flight */
	uint32_t zeroing; /* fallocate() calls on it in flight */
	uint64_t reaches; /* its size is known to be at least this */
	mode_t mode;	  /* type bits are valid, others may be old */
	uint8_t dirt;
	bool in_dirty, in_repair, timed; /* timed: written since its times were last replicated */
	bool was_cut;			 /* by the last change of its size */
	bool read_only;			 /* the data descriptors: see vs_write_fd */
	/* O_PATH; -1: closed, to be opened again by its handle. See vs_fd */
	int fd;
	int handle_type;
	uint8_t handle_len, handle[VS_HANDLE_MAX];
	int direct_fd, buffered_fd; /* -1: not open; -2: can't be */
	uint32_t align, mem_align;  /* for direct_fd: of offset and length, of memory */
};

/*
 * Opens the store at data_dir. Refuses (text in fail, naming unit and remedy): not there, not a
 * directory, device nodes or foreign mounts inside.
 */
int vs_open(struct vs_store **store, const char *unit, const char *data_dir, struct vt_fail *fail);
void vs_close(struct vs_store *store);
/*
 * The last descriptor of a large deleted file is given to end, which closes it without holding up
 * the caller: the kernel frees the file's blocks then, for seconds if there are many extents. NULL:
 * closed at once, as all others are.
 */
void vs_on_end(struct vs_store *store, void (*end)(void *ctx, int fd), void *ctx);
/*
 * Too many descriptors are open, and inode keeps its own until its data is durable: flush has that
 * done, soon or at once, by vs_flush_begin and vs_flush_end. NULL: it stays open until somebody
 * asks for a flush.
 */
void vs_on_crowd(struct vs_store *store, void (*flush)(void *ctx, struct vs_inode *inode),
		 void *ctx);
/* More files are written than flushed in time: writers have to wait for some flushes. */
bool vs_crowded(const struct vs_store *store);

struct vs_inode *vs_root(struct vs_store *s);
/* The inode of a name, with a reference. -ENOENT, -EXDEV (foreign mount), -EINVAL (bad name),
 * -ENAMETOOLONG,
 * ... */
int vs_lookup(struct vs_store *s, struct vs_inode *parent, const char *name, struct vs_inode **out,
	      struct stat *st);
struct vs_inode *vs_ref(struct vs_inode *inode);
/* Gives a reference back; an inode nobody and no id holds goes away. NULL is fine. */
void vs_unref(struct vs_inode *inode);
/* The same for long lists of files: their descriptors may be closed meanwhile. */
void vs_keep(struct vs_inode *inode);
void vs_unkeep(struct vs_inode *inode);
/* The FUSE client forgets n lookups. */
void vs_forget(struct vs_inode *inode, uint64_t n);
int vs_stat(struct vs_inode *inode, struct stat *st);

/*
 * Descriptors are a cache: any number of files may be known, some thousands are open. What these
 * return is good for the next few calls, not to be kept.
 */
/* O_PATH; < 0: errno. */
int vs_fd(struct vs_inode *inode);
/* openat() of a name in a directory, with O_CLOEXEC; < 0: errno. mode: of a file that is made. */
int vs_fd_at(struct vs_inode *dir, const char *name, int flags, mode_t mode);
/* "/proc/self/fd/N" into out[VS_PROC_PATH]: opens or changes this inode whatever its name. */
const char *vs_proc_path(struct vs_inode *inode, char *out);
/* Returns the path of a name in a directory, or with "" of the inode itself, below the store's
 * root. It lies in room, which has PATH_MAX bytes. NULL: it cannot be told. */
char *vs_path_in_unit(struct vs_inode *inode, const char *name, char *room);
/* Its descriptor was closed, so it has a name. */
static inline bool vs_has_name(const struct vs_inode *inode)
{
	return inode->fd < 0;
}

/* The one with this inode number, if it is known: each that has an id is. NULL: it isn't. */
struct vs_inode *vs_by_ino(const struct vs_store *s, uint64_t ino);
/* Session ids. */
struct vs_inode *vs_by_id(struct vs_store *s, uint64_t id);
void vs_set_id(struct vs_inode *inode, uint64_t id);
void vs_clear_ids(struct vs_store *s);

/* Descriptor for reading and flushing, opened when first asked for; < 0: errno. */
int vs_data_fd(struct vs_inode *inode);
/* The same for writing. Its errors may be the file's own: see vs_protected. */
int vs_write_fd(struct vs_inode *inode);
/*
 * Nobody may write this file, which says nothing about its disk: chattr +i or +a, a program that is
 * running, a swap file that is in use.
 */
static inline bool vs_protected(int res)
{
	return res == -EPERM || res == -EACCES || res == -ETXTBSY;
}
/* Has it one of these flags (chattr)? */
bool vs_is_protected(struct vs_inode *inode);
/* Takes them away. True if there was one. For a copy that has to become what the other host's
 * is. */
bool vs_unprotect(struct vs_inode *inode);
/* The one for direct writing if this request suits it, else -1. */
int vs_direct_fd(struct vs_inode *inode, uint64_t offset, uint64_t length, const void *mem);
/* Alignment of direct I/O, 0 if the file can't have it. */
uint32_t vs_direct_align(struct vs_inode *inode);
/* Closes data descriptors nobody has open. */
void vs_release_data(struct vs_inode *inode);

/* Asked before a file is made shorter: 0, or the error for which it must not be. ctx: whose it is.
 */
typedef int (*vs_shrink)(void *ctx, struct vs_inode *inode, uint64_t size, uint64_t old_size);
void vs_set_older_owner(struct vs_store *store, void *ctx, vs_shrink shrink);
void *vs_older_owner(const struct vs_store *store); /* ctx; NULL: there is none */

/* Marks what a later flush must make durable. Keeps the inode alive. */
void vs_dirty(struct vs_inode *inode, uint8_t dirt);
/* A file without a name need not become durable. The caller holds a reference. */
void vs_clean(struct vs_inode *inode);
/* Everything in the store counts as dirty (after a start: who wrote before us may not have
 * flushed). */
int vs_dirty_tree(struct vs_store *s);
/*
 * More names and attributes were changed than are listed: only a flush of the whole store makes
 * them durable. It covers what was changed before vs_whole_begin.
 */
bool vs_whole_due(const struct vs_store *s);
void vs_whole_begin(struct vs_store *s);
void vs_whole_end(struct vs_store *s, bool ok);
/* A descriptor for vs_flush_whole, to be closed; < 0: errno. */
int vs_whole_fd(const struct vs_store *s);
/* Waits for the disk, perhaps for long: to be called in a thread of its own. 0 or negative errno.
 */
int vs_flush_whole(int fd);
/* The first of the dirty directories, or of all else that is dirty. */
struct vs_inode *vs_dirty_first(struct vs_store *s, bool dirs);
/* A flush of inode begins: returns its dirt and clears it; the inode stays in the list, syncing. */
uint8_t vs_flush_begin(struct vs_inode *inode);
/* It ended; dirt is what begin returned. On failure it is dirty again. */
void vs_flush_end(struct vs_inode *inode, uint8_t dirt, bool ok);

/*
 * Walks the tree, parents before children; names come in no order. visit's negative result ends the
 * walk. inode and st are of the name itself, not followed. -ELOOP: deeper than VS_DEPTH_MAX.
 */
typedef int (*vs_visit)(void *ctx, struct vs_inode *parent, const char *name,
			struct vs_inode *inode, const struct stat *st);
int vs_walk(struct vs_store *s, vs_visit visit, void *ctx);
/*
 * The same in pieces, for a thread that has other things to do: a walk of many files may take many
 * seconds. vs_walk_on goes on until until_ns (CLOCK_BOOTTIME), one name at least. 1: there is more;
 * 0: that was all; negative: an error, which ends the walk.
 */
struct vs_walker;
int vs_walk_begin(struct vs_walker **walker, struct vs_store *s, vs_visit visit, void *ctx);
int vs_walk_on(struct vs_walker *walker, uint64_t until_ns);
void vs_walk_end(struct vs_walker *walker); /* at any point. NULL is fine */
/*
 * Can the tree still be walked with a new directory in parent (from is NULL), or with what is
 * from/name now? What isn't there fits.
 */
bool vs_fits(struct vs_inode *from, const char *name, struct vs_inode *parent);

/*
 * Does op here: file, parent and parent2 are the inodes of its ids (NULL where none). A created or
 * linked inode goes to *made with a reference. 0 or negative errno; then nothing was changed, but a
 * MO_SETATTR of several attributes may have done the first of them.
 */
int vs_exec(struct vs_store *s, const struct mo_op *op, struct vs_inode *parent,
	    struct vs_inode *parent2, struct vs_inode *file, struct vs_inode **made);
/* Removes parent/name with all that is below it. */
int vs_remove_tree(struct vs_store *s, struct vs_inode *parent, const char *name);

#endif
