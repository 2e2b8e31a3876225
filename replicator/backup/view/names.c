// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Records the directory tree of a view. Its files are held open, so they stay readable even if they
 * are renamed or deleted.
 */
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "backup/view/internal.h"

struct view_birth view_birth_at(const char *path)
{
	struct statx st;
	if (statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW, STATX_INO | STATX_BTIME, &st) < 0 ||
	    !(st.stx_mask & STATX_BTIME))
		return (struct view_birth){};
	uint64_t ns = (uint64_t)st.stx_btime.tv_sec * 1000 * VT_NS_PER_MS + st.stx_btime.tv_nsec;
	return (struct view_birth){st.stx_ino, ns};
}

static int take_file(struct view_server *s, struct view_name *n, const char *path)
{
	n->file = NULL;
	if (n->st.st_nlink > 1)
		n->file = view_file_of(s, n->st.st_ino);
	if (n->file)
		return 0;
	s->shared->birth[s->files] = view_birth_at(path);
	n->file = &s->file[s->files++];
	s->shared->data_bytes += (uint64_t)n->st.st_blocks * 512;
	return view_file_open(n->file, s->store, path, &n->st);
}

static int take_link(struct view_name *n, const char *path)
{
	char link[PATH_MAX];
	ssize_t len = readlink(path, link, sizeof link);
	n->link = NULL;
	if (len >= 0)
		n->link = strndup(link, (size_t)len);
	return n->link ? 0 : -errno;
}

static int take_name(struct view_server *s, const FTSENT *e)
{
	if (e->fts_info == FTS_DNR || e->fts_info == FTS_ERR || e->fts_info == FTS_NS)
		return -e->fts_errno;
	if (e->fts_info == FTS_DP || e->fts_info == FTS_DEFAULT) /* or a socket or a pipe */
		return 0;
	if (s->names == VIEW_NAMES_MAX)
		return -EMFILE;
	struct view_name *n = &s->name[s->names++];
	n->st = *e->fts_statp;
	n->path = strdup(e->fts_level == 0 ? "/" : e->fts_path + strlen("data"));
	if (!n->path)
		return -ENOMEM;
	if (S_ISREG(n->st.st_mode))
		return take_file(s, n, e->fts_path);
	if (S_ISLNK(n->st.st_mode))
		return take_link(n, e->fts_path);
	return 0;
}

static int by_path(const void *a, const void *b)
{
	return strcmp(((const struct view_name *)a)->path, ((const struct view_name *)b)->path);
}

int view_list_names(struct view_server *s)
{
	char *roots[] = {(char[]){"data"}, NULL};
	if (fchdir(s->store) < 0)
		return -errno;
	FTS *walk = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!walk)
		return -errno;
	int rc = 0;
	while (rc == 0) {
		errno = 0;
		const FTSENT *e = fts_read(walk);
		if (!e) {
			rc = -errno;
			break;
		}
		rc = take_name(s, e);
	}
	fts_close(walk);
	qsort(s->name, s->names, sizeof *s->name, by_path);
	return rc < 0 ? rc : 0;
}

const struct view_name *view_find_name(const struct view_server *s, const char *path)
{
	const struct view_name key = {.path = (char *)path};
	return bsearch(&key, s->name, s->names, sizeof key, by_path);
}
