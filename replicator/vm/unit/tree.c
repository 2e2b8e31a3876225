// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/tree.h"

#include <errno.h>
#include <fts.h>
#include <glib.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "mirror/store/store.h"

/* A file with several names, and how many of them were met. */
struct names {
	uint64_t inode;
	uint32_t met, all;
	char *path; /* the last met, for the message */
};

struct reader {
	struct tree *tree;
	const char *dir;
	GArray *inodes; /* of uint64_t */
	GArray *multi;	/* of struct names */
	struct vt_fail *fail;
	bool linked; /* further names outside don't matter */
};

static int add_inode(struct reader *r, uint64_t inode)
{
	if (r->inodes->len == TREE_FILES_MAX)
		return vt_fail(r->fail, -EFBIG,
			       "%s contains more than %d files, which is too many for one VM; give "
			       "the directory of a single VM",
			       r->dir, TREE_FILES_MAX);
	g_array_append_val(r->inodes, inode);
	return 0;
}

/* Few files have several names, so a list is fast enough. */
static void add_name(struct reader *r, const FTSENT *e)
{
	const struct names first = {.inode = e->fts_statp->st_ino};
	unsigned i = 0;
	while (i < r->multi->len && g_array_index(r->multi, struct names, i).inode != first.inode)
		i++;
	if (i == r->multi->len)
		g_array_append_val(r->multi, first);
	struct names *n = &g_array_index(r->multi, struct names, i);
	n->met++;
	n->all = (uint32_t)e->fts_statp->st_nlink;
	g_free(n->path);
	n->path = g_strdup(e->fts_path);
}

static void note_link(struct reader *r, const FTSENT *e)
{
	char target[2];
	ssize_t n = readlink(e->fts_accpath, target, sizeof target);
	bool out = n > 0 && (target[0] == '/' || (n == 2 && target[0] == '.' && target[1] == '.'));
	if (out && !r->tree->link[0]) {
		snprintf(r->tree->link, sizeof r->tree->link, "%s", e->fts_path);
		vt_replace_control_chars(r->tree->link); /* it is only to be shown */
	}
}

static int add_entry(struct reader *r, const FTSENT *e, dev_t dev)
{
	const struct stat *st = e->fts_statp;
	switch (e->fts_info) {
	case FTS_DP:
		return 0;
	case FTS_DNR:
	case FTS_ERR:
	case FTS_NS:
		return vt_fail(r->fail, -e->fts_errno, "cannot read %s: %s", e->fts_path,
			       strerror(e->fts_errno));
	case FTS_SL:
	case FTS_SLNONE:
		note_link(r, e);
		break;
	case FTS_F:
		r->tree->files++;
		r->tree->bytes += (uint64_t)st->st_blocks * 512;
		break;
	default:
		break;
	}
	if (st->st_dev != dev)
		return vt_fail(r->fail, -EXDEV,
			       "%s is on another file system or subvolume than %s, but a unit's "
			       "files must be on one; unmount it, or copy its files",
			       e->fts_path, r->dir);
	if (e->fts_info == FTS_D && e->fts_level > STORE_DEPTH_MAX)
		return vt_fail(r->fail, -EINVAL,
			       "%s contains more than %d levels of directories, which cannot be "
			       "mirrored; move the innermost ones out",
			       r->dir, STORE_DEPTH_MAX);
	if (e->fts_info != FTS_D && st->st_nlink > 1 && !r->linked)
		add_name(r, e);
	return add_inode(r, st->st_ino);
}

static int by_number(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
	return x < y ? -1 : x > y;
}

static int read_all(struct reader *r, FTS *fts)
{
	dev_t dev = 0;
	int rc = 0;
	while (rc == 0) {
		errno = 0;
		FTSENT *e = fts_read(fts);
		if (!e)
			break;
		if (e->fts_level == FTS_ROOTLEVEL && (e->fts_info == FTS_D || e->fts_info == FTS_F))
			dev = e->fts_statp->st_dev;
		rc = add_entry(r, e, dev);
	}
	if (rc == 0 && errno != 0)
		rc = vt_fail(r->fail, -errno, "cannot read %s: %s", r->dir, strerror(errno));
	r->tree->dev_major = major(dev);
	r->tree->dev_minor = minor(dev);
	for (unsigned i = 0; i < r->multi->len && rc == 0; i++) {
		const struct names *n = &g_array_index(r->multi, struct names, i);
		if (n->met < n->all)
			rc = vt_fail(r->fail, -EMLINK,
				     "%s has a second name (hard link) outside %s, through which "
				     "it could be changed without being mirrored; replace it by a "
				     "copy: `%s`",
				     n->path, r->dir,
				     VT_SHELL("sh", "-c",
					      ("cp -a --sparse=always \"$0\" \"$0.copy\" && mv "
					       "\"$0.copy\" \"$0\""),
					      n->path));
	}
	return rc;
}

static int read_tree(struct tree *tree, const char *dir, bool linked, struct vt_fail *fail)
{
	g_autoptr(GArray) inodes = g_array_new(false, false, sizeof(uint64_t));
	g_autoptr(GArray) multi = g_array_new(false, false, sizeof(struct names));
	struct reader r = {.tree = tree,
			   .dir = dir,
			   .inodes = inodes,
			   .multi = multi,
			   .fail = fail,
			   .linked = linked};
	char path[4096];
	char *const roots[] = {path, NULL};
	*tree = (struct tree){};
	snprintf(path, sizeof path, "%s", dir);
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!fts)
		return vt_fail(fail, -errno, "cannot read %s: %s", dir, strerror(errno));
	int rc = read_all(&r, fts);
	fts_close(fts);
	for (unsigned i = 0; i < multi->len; i++)
		g_free(g_array_index(multi, struct names, i).path);
	tree->inode = g_array_steal(inodes, &tree->count);
	if (rc < 0)
		tree_free(tree);
	else
		qsort(tree->inode, tree->count, sizeof *tree->inode, by_number);
	return rc;
}

int tree_scan(struct tree *tree, const char *dir, struct vt_fail *fail)
{
	return read_tree(tree, dir, false, fail);
}

int tree_scan_linked(struct tree *tree, const char *dir, struct vt_fail *fail)
{
	return read_tree(tree, dir, true, fail);
}

void tree_free(struct tree *tree)
{
	g_free(tree->inode);
	*tree = (struct tree){};
}
