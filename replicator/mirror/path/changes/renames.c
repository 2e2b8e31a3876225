// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The renames that the peer has missed, in meta/renames. It repeats them before a resync, so that
 * an image is compared with its own older self, and not sent again. They are only hints: whatever
 * got a new name is dirty as a whole. So the file is not flushed, and errors cost only time.
 */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "mirror/path/changes/internal.h"
#include "protocol/wire/renames.h"

#define FILE_NAME "renames"
#define WORTH_BYTES (1 << 20) /* swtpm replaces a small file all the time */

static bool is_worth_it(struct data_path *path, struct store_inode *dir, const char *name)
{
	struct store_inode *inode;
	struct stat st;
	if (store_lookup(path->store, dir, name, &inode, &st) < 0)
		return false;
	store_unref(inode);
	return S_ISDIR(st.st_mode) || st.st_size >= WORTH_BYTES;
}

void renames_note(const struct path_op *op)
{
	struct data_path *path = op->path;
	const struct metaop_op *m = &op->meta;
	char from[PATH_MAX], to[PATH_MAX];
	uint8_t bytes[2 * PATH_MAX + 1];
	struct vt_wbuf w;
	struct stat st;
	if (!path->changes || op->frame != FRAME_META || m->kind != METAOP_RENAME ||
	    op->local_res < 0 || op->life.peer != PEER_UNSENT ||
	    !(is_worth_it(path, op->parent2, m->name2) || is_worth_it(path, op->parent, m->name)))
		return;
	const struct rename_note note = {m->flags & RENAME_EXCHANGE,
					 store_path_in_unit(op->parent, m->name, from),
					 store_path_in_unit(op->parent2, m->name2, to)};
	if (!note.from || !note.to)
		return;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	renames_put(&w, &note);
	int fd = openat(path->changes->dir, FILE_NAME,
			O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return;
	if (fstat(fd, &st) == 0 && (size_t)st.st_size + w.len <= RENAMES_MAX &&
	    write(fd, bytes, w.len) != (ssize_t)w.len)
		renames_forget(path);
	close(fd);
}

size_t renames_read(const struct data_path *path, uint8_t *out)
{
	if (!path->changes)
		return 0;
	int fd = openat(path->changes->dir, FILE_NAME, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return 0;
	ssize_t n = read(fd, out, RENAMES_MAX);
	close(fd);
	return n > 0 ? (size_t)n : 0;
}

void renames_forget(const struct data_path *path)
{
	if (path->changes)
		unlinkat(path->changes->dir, FILE_NAME, 0);
}
