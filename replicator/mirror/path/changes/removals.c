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

/* swtpm replaces the same file all the time, and QEMU sets the size of a growing image. */
static bool is_repeated(struct changes *c, uint64_t entry)
{
	uint64_t *slot = &c->recent_removals[entry % RECENT_REMOVALS];
	bool repeated = *slot == entry;
	*slot = entry;
	return repeated;
}

static void note(struct changes *c, enum removal_kind kind, struct vs_inode *inode,
		 const char *name)
{
	char room[PATH_MAX];
	uint8_t bytes[sizeof(uint64_t)];
	struct vt_wbuf w;
	struct stat st;
	const char *path = vs_path_in_unit(inode, name, room);
	if (!path)
		return;
	uint64_t entry = removals_entry(kind, path, strlen(path));
	if (is_repeated(c, entry))
		return;
	int fd = openat(c->dir, FILE_NAME, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, entry);
	/* A torn last entry is overwritten. */
	if (fstat(fd, &st) == 0 && (size_t)st.st_size + sizeof bytes <= REMOVALS_MAX)
		(void)!pwrite(fd, bytes, sizeof bytes,
			      st.st_size - st.st_size % (off_t)sizeof bytes);
	close(fd);
}

/* A directory that is removed was empty, so it says nothing about the files that it once had. */
void removals_note(const struct path_op *op)
{
	struct changes *c = op->path->changes;
	const struct mo_op *m = &op->meta;
	if (!c || op->frame != VF_META || op->local_res < 0 || op->life.peer != PEER_UNSENT)
		return;
	if (m->kind == MO_UNLINK || m->kind == MO_RENAME)
		note(c, REMOVAL_GONE, op->parent, m->name);
	if (m->kind == MO_RENAME)
		note(c, m->flags & RENAME_EXCHANGE ? REMOVAL_GONE : REMOVAL_REPLACED, op->parent2,
		     m->name2);
	if (m->kind == MO_SETATTR && m->flags & MO_SET_SIZE)
		note(c, REMOVAL_REPLACED, op->inode, "");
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
