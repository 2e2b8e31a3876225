// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The files that were deleted, replaced or cut through the mount while the peer was away, in
 * meta/removals. A resync discards only their data on the peer, and sets aside whatever else this
 * host lacks (resync/discard.c). A missing entry therefore costs space and no data, so the file is
 * not flushed, and errors are ignored.
 */
#include <fcntl.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "mirror/path/changes/internal.h"
#include "protocol/wire/removals.h"

#define FILE_NAME "removals"
#define NO_ENTRY 0
#define AT_END ((off_t)-1)

static uint64_t entry_of(enum removal_kind kind, struct store_inode *inode, const char *name)
{
	char room[PATH_MAX];
	const char *path = store_path_in_unit(inode, name, room);
	return path ? removals_entry(kind, path, strlen(path)) : NO_ENTRY;
}

/* Returns the offset at which the entry was written, or -1. A torn last entry is overwritten. */
static off_t write_entry(const struct changes *c, uint64_t entry, off_t offset)
{
	uint8_t bytes[sizeof entry];
	struct vt_wbuf w;
	struct stat st;
	int fd = openat(c->dir, FILE_NAME, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return -1;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, entry);
	if (offset == AT_END && fstat(fd, &st) == 0)
		offset = st.st_size - st.st_size % (off_t)sizeof bytes;
	bool fits = offset >= 0 && (size_t)offset + sizeof bytes <= REMOVALS_MAX;
	if (!fits || pwrite(fd, bytes, sizeof bytes, offset) != sizeof bytes)
		offset = -1;
	close(fd);
	return offset;
}

/* swtpm replaces the same file all the time, so a recent entry is not written again. */
static void note(struct changes *c, uint64_t entry, ino_t renamed)
{
	struct noted_removal *recent = &c->recent_removals[entry % RECENT_REMOVALS];
	if (entry == NO_ENTRY || recent->entry == entry)
		return;
	off_t offset = write_entry(c, entry, AT_END);
	if (offset >= 0)
		*recent = (struct noted_removal){entry, offset, renamed};
}

/* Withdraws a recent entry if this file's rename has made it. Older ones are not searched for. */
static bool withdraw(struct changes *c, uint64_t entry, ino_t renamed)
{
	struct noted_removal *recent = &c->recent_removals[entry % RECENT_REMOVALS];
	if (renamed == 0 || recent->entry != entry || recent->renamed != renamed)
		return false;
	write_entry(c, NO_ENTRY, recent->offset);
	*recent = (struct noted_removal){.entry = NO_ENTRY};
	return true;
}

/* A file that gets its name back, as after a rename by mistake, was not given up. */
static void note_rename(struct changes *c, const struct path_op *op)
{
	const struct metaop_op *m = &op->meta;
	struct stat st;
	bool is_there = fstatat(store_fd(op->parent2), m->name2, &st, AT_SYMLINK_NOFOLLOW) == 0;
	ino_t renamed = is_there ? st.st_ino : 0;
	uint64_t target_gone = entry_of(REMOVAL_GONE, op->parent2, m->name2);
	note(c, entry_of(REMOVAL_GONE, op->parent, m->name), renamed);
	if (m->flags & RENAME_EXCHANGE)
		note(c, target_gone, 0);
	else if (!withdraw(c, target_gone, renamed))
		note(c, entry_of(REMOVAL_REPLACED, op->parent2, m->name2), 0);
}

/* A directory that is removed was empty, so it says nothing about the files that it once had. */
void removals_note(const struct path_op *op)
{
	struct changes *c = op->path->changes;
	const struct metaop_op *m = &op->meta;
	if (!c || op->frame != FRAME_META || op->local_res < 0 || op->life.peer != PEER_UNSENT)
		return;
	if (m->kind == METAOP_UNLINK)
		note(c, entry_of(REMOVAL_GONE, op->parent, m->name), 0);
	if (m->kind == METAOP_RENAME)
		note_rename(c, op);
	if (m->kind == METAOP_SETATTR && m->flags & METAOP_SET_SIZE && op->inode->was_cut)
		note(c, entry_of(REMOVAL_REPLACED, op->inode, ""), 0);
}

size_t removals_read(const struct data_path *path, uint8_t *out)
{
	if (!path->changes)
		return 0;
	int fd = openat(path->changes->dir, FILE_NAME, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return 0;
	ssize_t n = read(fd, out, REMOVALS_MAX);
	close(fd);
	return n > 0 ? (size_t)n : 0;
}

void removals_forget(const struct data_path *path)
{
	struct changes *c = path->changes;
	if (!c)
		return;
	unlinkat(c->dir, FILE_NAME, 0);
	memset(c->recent_removals, 0, sizeof c->recent_removals);
}
