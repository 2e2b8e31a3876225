// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Operations on the store's directory tree: walking it, checking its depth, marking it as dirty,
 * and removing a subtree.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "mirror/store/internal.h"

/* The state of a walk: the directories that it has entered, the outermost first. */
struct store_walker {
	struct store *store;
	store_visit visit;
	void *ctx;
	unsigned open;
	struct {
		DIR *dir;
		struct store_inode *inode; /* referenced */
	} at[STORE_DEPTH_MAX + 1];
};

static DIR *open_dir(struct store_inode *dir)
{
	int fd = store_fd_at(dir, ".", O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0);
	if (fd < 0) {
		errno = -fd;
		return NULL;
	}
	DIR *d = fdopendir(fd);
	if (!d)
		close(fd);
	return d;
}

static int enter(struct store_walker *w, struct store_inode *dir)
{
	if (w->open > STORE_DEPTH_MAX)
		return -ELOOP;
	DIR *d = open_dir(dir);
	if (!d)
		return -errno;
	w->at[w->open].dir = d;
	w->at[w->open++].inode = store_ref(dir);
	return 0;
}

static void leave(struct store_walker *w)
{
	w->open--;
	closedir(w->at[w->open].dir);
	store_unref(w->at[w->open].inode);
}

/* Visits the next name. */
static int walk_next(struct store_walker *w)
{
	struct store_inode *dir = w->at[w->open - 1].inode, *inode;
	struct stat st;
	errno = 0;
	const struct dirent *e = readdir(w->at[w->open - 1].dir);
	if (!e) {
		int rc = -errno;
		leave(w);
		return rc;
	}
	if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0)
		return 0;
	int rc = store_lookup(w->store, dir, e->d_name, &inode, &st);
	if (rc < 0)
		return rc;
	rc = w->visit(w->ctx, dir, e->d_name, inode, &st);
	if (rc >= 0 && S_ISDIR(st.st_mode))
		rc = enter(w, inode);
	store_unref(inode);
	return rc < 0 ? rc : 0;
}

int store_walk_on(struct store_walker *w, uint64_t until_ns)
{
	while (w->open > 0) {
		int rc = walk_next(w);
		if (rc < 0)
			return rc;
		if (vt_boottime_ns() >= until_ns)
			return w->open > 0;
	}
	return 0;
}

int store_walk(struct store *s, store_visit visit, void *ctx)
{
	struct store_walker w = {.store = s, .visit = visit, .ctx = ctx};
	int rc = enter(&w, s->root);
	if (rc >= 0)
		rc = store_walk_on(&w, UINT64_MAX);
	while (w.open > 0)
		leave(&w);
	return rc;
}

int store_walk_begin(struct store_walker **out, struct store *s, store_visit visit, void *ctx)
{
	struct store_walker *w = calloc(1, sizeof *w);
	if (!w)
		return -ENOMEM;
	w->store = s;
	w->visit = visit;
	w->ctx = ctx;
	int rc = enter(w, s->root);
	if (rc < 0)
		free(w);
	else
		*out = w;
	return rc;
}

void store_walk_end(struct store_walker *w)
{
	while (w && w->open > 0)
		leave(w);
	free(w);
}

/* Returns how deep dir lies below the root, but at most STORE_DEPTH_MAX + 1. */
static unsigned level_of(struct store_inode *dir)
{
	struct stat st;
	unsigned level = 0;
	int fd = store_fd_at(dir, ".", O_PATH | O_DIRECTORY, 0);
	while (fd >= 0 && level <= STORE_DEPTH_MAX && fstat(fd, &st) == 0 &&
	       st.st_ino != dir->store->root->ino) {
		int up = openat(fd, "..", O_PATH | O_DIRECTORY | O_CLOEXEC);
		close(fd);
		fd = up;
		level++;
	}
	if (fd >= 0)
		close(fd);
	return level;
}

/*
 * Returns true if the directory contains this many levels of subdirectories. If the file system
 * counts subdirectories (nlink), the scan ends when all have been seen, and skips the many files
 * beside and below them.
 */
static bool holds_levels(int at, const char *name, unsigned levels)
{
	struct stat st;
	if (levels == 0)
		return true;
	int fd = openat(at, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return false;
	unsigned long dirs = ULONG_MAX;
	if (fstat(fd, &st) == 0 && st.st_nlink >= 2)
		dirs = st.st_nlink - 2;
	DIR *d = NULL;
	if (dirs > 0)
		d = fdopendir(fd);
	if (!d) {
		close(fd);
		return false;
	}
	bool found = false;
	for (struct dirent *e = readdir(d); e && dirs > 0 && !found; e = readdir(d)) {
		if (strcmp(e->d_name, ".") == 0 || strcmp(e->d_name, "..") == 0 ||
		    store_entry_type(fd, e) != DT_DIR)
			continue;
		found = holds_levels(fd, e->d_name, levels - 1);
		dirs--;
	}
	closedir(d);
	return found;
}

bool store_fits(struct store_inode *from, const char *name, struct store_inode *parent)
{
	struct store_inode *inode;
	struct stat st;
	if (from == parent)
		return true;
	unsigned level = level_of(parent) + 1;
	if (!from)
		return level <= STORE_DEPTH_MAX;
	/* A move that does not go deeper always fits, however much is below it. */
	if (level <= level_of(from) + 1 || store_lookup(from->store, from, name, &inode, &st) < 0)
		return true;
	bool fits = !S_ISDIR(st.st_mode) ||
		    (level <= STORE_DEPTH_MAX &&
		     !holds_levels(store_fd(from), name, STORE_DEPTH_MAX + 1 - level));
	store_unref(inode);
	return fits;
}

static int mark(void *, struct store_inode *, [[maybe_unused]] const char *name,
		struct store_inode *inode, const struct stat *st)
{
	if (S_ISREG(st->st_mode) || S_ISDIR(st->st_mode))
		/*
		 * Its flush covers the data too. A file that we have not written need not stay
		 * open.
		 */
		store_dirty(inode, STORE_META);
	return store_whole_due(inode->store) ? -E2BIG : 0;
}

int store_dirty_tree(struct store *s)
{
	if (s->names > STORE_LISTED_MAX)
		s->unlisted = true;
	store_dirty(s->root, STORE_META);
	if (store_whole_due(s))
		return 0;
	int rc = store_walk(s, mark, NULL);
	return store_whole_due(s) ? 0 : rc;
}

static int remove_name(struct store_inode *parent, const char *name, unsigned depth);

static int remove_below(struct store_inode *dir, unsigned depth)
{
	if (depth > STORE_DEPTH_MAX)
		return -ELOOP;
	DIR *d = open_dir(dir);
	if (!d)
		return -errno;
	int rc = 0;
	for (struct dirent *e = readdir(d); e && rc >= 0; e = readdir(d))
		if (strcmp(e->d_name, ".") != 0 && strcmp(e->d_name, "..") != 0)
			rc = remove_name(dir, e->d_name, depth);
	closedir(d);
	return rc;
}

static int remove_name(struct store_inode *parent, const char *name, unsigned depth)
{
	struct store_inode *inode;
	struct stat st;
	int rc = store_lookup(parent->store, parent, name, &inode, &st);
	if (rc < 0)
		return rc;
	bool is_dir = S_ISDIR(st.st_mode);
	if (is_dir)
		rc = remove_below(inode, depth + 1);
	int flags = is_dir ? AT_REMOVEDIR : 0;
	if (rc >= 0 && unlinkat(store_fd(parent), name, flags) < 0)
		rc = -errno;
	if (rc == -EPERM) { /* the file or its parent may be immutable */
		bool free = store_unprotect(inode);
		free = store_unprotect(parent) || free;
		if (free && unlinkat(store_fd(parent), name, flags) == 0)
			rc = 0;
	}
	store_dirty(parent, STORE_META);
	/* If it waited for a flush, it would keep its space until then. */
	if (rc >= 0 && store_stat(inode, &st) == 0 && (is_dir || st.st_nlink == 0))
		store_clean(inode);
	store_unref(inode);
	return rc;
}

int store_remove_tree(struct store *, struct store_inode *parent, const char *name)
{
	return remove_name(parent, name, 0);
}
