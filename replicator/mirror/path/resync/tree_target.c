// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The target of a resync takes over the source's tree of names and attributes. Content comes after
 * it, as FRAME_COPY and FRAME_ZERO (need.c says which is needed).
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/data/hash.h"
#include "mirror/path/resync/internal.h"
#include "mirror/store/map.h"

#define NAMED_BITS 20 /* 8 MiB during a resync: chains stay short with millions of names */

struct named {
	struct vt_hash_link link;
	uint64_t parent_ino;
	char name[];
};

/* Names lie in large pieces of memory: a million of them are freed at once. */
#define NAMES_BLOCK (1u << 20)
struct block {
	struct block *next;
	size_t used;
	_Alignas(struct named) uint8_t mem[];
};

struct dir_times {
	struct store_inode *dir; /* kept */
	struct metaop_time atime, mtime;
};

/* A name that the source does not have. */
struct extra {
	struct extra *next;
	struct store_inode *parent; /* kept */
	char name[];
};

/* A large file that is to be truncated. That may take seconds, so it waits for the tree's end. */
struct cut {
	struct cut *next;
	struct store_inode *inode; /* kept */
	struct metaop_op op;
	bool at_once; /* its tail cannot be freed in pieces first */
};

struct tree {
	struct cut *cuts;
	struct cut *kept_ends;	     /* these become cuts once their ends are set aside */
	struct store_walker *walker; /* searches for the names that the source lacks */
	struct extra *extras;	     /* a directory's entries come before the directory */
	uint32_t dirs_len, dirs_cap;
	struct dir_times *dirs;
	struct block *blocks;
	struct vt_hash named;
};

static void free_extra(struct tree *t)
{
	struct extra *x = t->extras;
	t->extras = x->next;
	store_unkeep(x->parent);
	free(x);
}

static void free_cut(struct cut **list)
{
	struct cut *c = *list;
	*list = c->next;
	store_unkeep(c->inode);
	free(c);
}

static struct tree *new_tree(void)
{
	struct tree *t = calloc(1, sizeof *t);
	if (!t || vt_hash_init(&t->named, NAMED_BITS, NULL) == 0)
		return t;
	free(t);
	return NULL;
}

void tree_target_free(struct data_path *path)
{
	struct tree *t = path->resync->tree;
	path->resync->tree = NULL;
	discard_end(path);
	if (!t)
		return;
	store_walk_end(t->walker);
	while (t->extras)
		free_extra(t);
	while (t->cuts)
		free_cut(&t->cuts);
	while (t->kept_ends)
		free_cut(&t->kept_ends);
	for (uint32_t i = 0; i < t->dirs_len; i++)
		store_unkeep(t->dirs[i].dir);
	free(t->dirs);
	vt_hash_free(&t->named);
	while (t->blocks) {
		struct block *b = t->blocks;
		t->blocks = b->next;
		free(b);
	}
	free(t);
}

static bool is_named(struct tree *t, uint64_t parent_ino, const char *name)
{
	VT_HASH_EACH (struct named, n, link, &t->named, vt_hash_with_text(parent_ino, name))
		if (n->parent_ino == parent_ino && strcmp(n->name, name) == 0)
			return true;
	return false;
}

static struct named *new_named(struct tree *t, size_t name_len)
{
	const size_t align = _Alignof(struct named);
	size_t size = (sizeof(struct named) + name_len + align - 1) / align * align;
	struct block *b = t->blocks;
	if (!b || b->used + size > NAMES_BLOCK) {
		b = malloc(sizeof *b + NAMES_BLOCK);
		if (!b)
			return NULL;
		b->next = t->blocks;
		b->used = 0;
		t->blocks = b;
	}
	b->used += size;
	return (struct named *)(void *)(b->mem + b->used - size);
}

static int add_named(struct tree *t, uint64_t parent_ino, const char *name)
{
	size_t len = strlen(name) + 1;
	struct named *n = new_named(t, len);
	if (!n)
		return -ENOMEM;
	n->parent_ino = parent_ino;
	memcpy(n->name, name, len);
	vt_hash_add(&t->named, &n->link, vt_hash_with_text(parent_ino, name));
	return 0;
}

static int remember_times(struct tree *t, struct store_inode *dir, const struct metaop_entry *e)
{
	if (t->dirs_len == t->dirs_cap) {
		uint32_t cap = t->dirs_cap ? t->dirs_cap * 2 : 16;
		struct dir_times *dirs = realloc(t->dirs, cap * sizeof *dirs);
		if (!dirs)
			return -ENOMEM;
		t->dirs = dirs;
		t->dirs_cap = cap;
	}
	store_keep(dir);
	t->dirs[t->dirs_len++] =
	    (struct dir_times){.dir = dir, .atime = e->atime, .mtime = e->mtime};
	return 0;
}

/* ---- attributes ---- */

/* What a file system or kernel won't have isn't worth failing a whole resync. */
static bool xattr_tolerable(int err)
{
	return err == ENODATA || err == EOPNOTSUPP || err == EPERM;
}

static int set_xattrs(const char *path, const struct metaop_entry *e)
{
	uint8_t have[METAOP_VALUE_MAX];
	struct metaop_xattr x;
	struct vt_rbuf r;
	vt_rbuf_init(&r, e->xattrs, e->xattrs_len);
	for (uint32_t i = 0; i < e->xattr_count; i++) {
		if (metaop_next_xattr(&x, &r) < 0)
			return -EBADMSG;
		ssize_t n = getxattr(path, x.name, have, sizeof have);
		if (n == (ssize_t)x.len && memcmp(have, x.value, x.len) == 0)
			continue;
		if (setxattr(path, x.name, x.value, x.len, 0) < 0 && !xattr_tolerable(errno))
			return -errno;
	}
	return 0;
}

static bool has_xattr(const struct metaop_entry *e, const char *name)
{
	struct metaop_xattr x;
	struct vt_rbuf r;
	vt_rbuf_init(&r, e->xattrs, e->xattrs_len);
	for (uint32_t i = 0; i < e->xattr_count; i++)
		if (metaop_next_xattr(&x, &r) == 0 && strcmp(x.name, name) == 0)
			return true;
	return false;
}

static int take_xattrs(struct store_inode *inode, const struct metaop_entry *e)
{
	char path[STORE_PROC_PATH], list[METAOP_VALUE_MAX];
	store_proc_path(inode, path);
	ssize_t n = listxattr(path, list, sizeof list);
	if (n < 0 && errno != EOPNOTSUPP)
		return -errno;
	for (ssize_t at = 0; at < n; at += (ssize_t)strlen(list + at) + 1)
		if (!has_xattr(e, list + at) && removexattr(path, list + at) < 0 &&
		    !xattr_tolerable(errno))
			return -errno;
	return set_xattrs(path, e);
}

static int cut_later(struct cut **list, struct store_inode *inode, const struct metaop_op *op)
{
	struct cut *c = calloc(1, sizeof *c);
	if (!c)
		return -ENOMEM;
	store_keep(inode);
	c->inode = inode;
	c->op = *op;
	c->op.flags = METAOP_SET_SIZE | METAOP_SET_ATIME | METAOP_SET_MTIME;
	c->next = *list;
	*list = c;
	return 0;
}

static int take_attributes(struct data_path *path, struct store_inode *inode,
			   const struct metaop_entry *e)
{
	uint64_t offset, length;
	struct store_inode *made;
	struct stat st;
	int rc = store_stat(inode, &st);
	if (rc < 0)
		return rc;
	struct metaop_op op = {.kind = METAOP_SETATTR,
			       .flags = METAOP_SET_ATIME | METAOP_SET_MTIME,
			       .mode = e->mode & 07777,
			       .uid = e->uid,
			       .gid = e->gid,
			       .size = e->size,
			       .atime = e->atime,
			       .mtime = e->mtime};
	bool owner = st.st_uid != e->uid || st.st_gid != e->gid;
	if (owner)
		op.flags |= METAOP_SET_UID | METAOP_SET_GID;
	if (!S_ISLNK(e->mode) && (owner || (st.st_mode & 07777) != op.mode))
		op.flags |= METAOP_SET_MODE;
	if (S_ISREG(e->mode) && (uint64_t)st.st_size != e->size)
		op.flags |= METAOP_SET_SIZE;
	/*
	 * The file was created just now. Or a power cut has left a new file that nobody had marked
	 * dirty yet: it was empty, and the other host may have an older file's data under this
	 * name.
	 */
	if (S_ISREG(e->mode) && (uint64_t)st.st_size < e->size)
		changes_differ(path, inode, (uint64_t)st.st_size,
			       STORE_MAP_TO_END - (uint64_t)st.st_size);
	if (store_is_protected(inode)) {
		/* chattr +i: a base image that is the same on both hosts stays protected */
		bool same = st.st_mtim.tv_sec == e->mtime.sec &&
			    (uint32_t)st.st_mtim.tv_nsec == e->mtime.nsec;
		if (S_ISREG(e->mode) && same && op.flags == (METAOP_SET_ATIME | METAOP_SET_MTIME))
			return 0;
		store_unprotect(inode);
	}
	rc = take_xattrs(inode, e);
	struct tree *t = path->resync->tree;
	bool shrinks = rc >= 0 && S_ISREG(e->mode) && (uint64_t)st.st_size > e->size;
	bool keeps_end = shrinks && discard_must_keep_end(path, inode, e->size);
	if (keeps_end || (shrinks && local_tail_next(inode, e->size, &offset, &length))) {
		rc = cut_later(keeps_end ? &t->kept_ends : &t->cuts, inode, &op);
		op.flags &= ~(uint32_t)METAOP_SET_SIZE;
	}
	if (rc < 0)
		return rc;
	return store_exec(path->store, &op, NULL, NULL, inode, &made);
}

/* ---- names ---- */

static bool same_target(struct store_inode *inode, const char *target)
{
	char have[METAOP_TARGET_MAX + 1];
	ssize_t n = readlinkat(store_fd(inode), "", have, sizeof have);
	return n >= 0 && (size_t)n == strlen(target) && memcmp(have, target, (size_t)n) == 0;
}

/* Returns true if the file that has the name here can become the entry's file. */
static bool usable(struct store_inode *have, const struct metaop_entry *e)
{
	if (e->link)
		return have->id == e->file;
	if ((have->mode & S_IFMT) != (e->mode & S_IFMT) || have->id != 0)
		return false;
	return !S_ISLNK(e->mode) || same_target(have, e->target);
}

static int make_entry(struct data_path *path, struct store_inode *parent,
		      const struct metaop_entry *e, struct store_inode **out)
{
	struct store_inode *file = NULL;
	struct metaop_op op = {.kind = e->link ? METAOP_LINK : METAOP_CREATE,
			       .name = e->name,
			       .target = e->target,
			       .mode = e->mode,
			       .uid = e->uid,
			       .gid = e->gid};
	if (e->link) {
		file = store_by_id(path->store, e->file);
		if (!file)
			return -ESTALE;
	}
	return store_exec(path->store, &op, parent, NULL, file, out);
}

/*
 * Frees the name of a file that cannot become the entry's file. A directory, however much is in it,
 * is only renamed to a name that the source lacks, so the end of the tree removes it in pieces.
 */
static int make_way(struct data_path *path, struct store_inode *parent, const char *name,
		    struct store_inode *have)
{
	char aside[40];
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_RENAME,
			       .name = name,
			       .name2 = aside,
			       .flags = RENAME_NOREPLACE};
	snprintf(aside, sizeof aside, ".vmtwin-old-%llu", (unsigned long long)have->ino);
	if (S_ISDIR(have->mode) && store_exec(path->store, &op, parent, parent, NULL, &made) >= 0)
		return 0;
	return discard_name(path, parent, name, true);
}

static int find_or_make(struct data_path *path, struct store_inode *parent,
			const struct metaop_entry *e, struct store_inode **out)
{
	struct stat st;
	int rc = store_lookup(path->store, parent, e->name, out, &st);
	if (rc == 0 && usable(*out, e) && !discard_would_cut(path, parent, e, &st))
		return 0;
	if (rc == 0) {
		rc = make_way(path, parent, e->name, *out);
		store_unref(*out);
	}
	if (rc < 0 && rc != -ENOENT)
		return rc;
	return make_entry(path, parent, e, out);
}

static int apply_entry(struct data_path *path, const struct metaop_entry *e)
{
	struct store_inode *inode, *parent;
	int rc = 0;
	if (e->parent == 0) {
		inode = store_ref(store_root(path->store));
	} else {
		parent = store_by_id(path->store, e->parent);
		if (!parent || !S_ISDIR(parent->mode))
			return -ESTALE;
		rc = add_named(path->resync->tree, parent->ino, e->name);
		if (rc >= 0)
			rc = find_or_make(path, parent, e, &inode);
		if (rc < 0)
			return rc;
	}
	if (!e->link) {
		store_set_id(inode, e->file);
		if (e->file >= path->next_id)
			path->next_id = e->file + 1;
		rc = take_attributes(path, inode, e);
	}
	if (rc >= 0 && S_ISDIR(e->mode))
		rc = remember_times(path->resync->tree, inode, e);
	store_unref(inode);
	return rc;
}

/*
 * Applies entries until until_ns; op->rw_pos is how much of the frame is done. Returns 0 at the
 * frame's end, 1 if more is left, or a negative errno.
 */
static int tree_entries(struct path_op *op, uint64_t until_ns)
{
	struct data_path *path = op->path;
	struct vt_rbuf r;
	struct metaop_entry e;
	if (!path->resync->tree)
		path->resync->tree = new_tree();
	if (!path->resync->tree)
		return -ENOMEM;
	vt_rbuf_init(&r, op->payload + op->rw_pos, op->length - op->rw_pos);
	while (vt_rbuf_left(&r) > 0) {
		int rc = metaop_get_entry(&e, &r);
		if (rc >= 0)
			rc = apply_entry(path, &e);
		if (rc < 0)
			return rc;
		if (vt_boottime_ns() >= until_ns)
			break;
	}
	op->rw_pos += r.pos;
	return op->rw_pos < op->length;
}

/* ---- the end: what the tree does not have is removed ---- */

/* The names are only collected here, because removing them would disturb the walker. */
static int collect(void *ctx, struct store_inode *parent, const char *name, struct store_inode *,
		   const struct stat *)
{
	struct tree *t = ctx;
	if (is_named(t, parent->ino, name))
		return 0;
	size_t len = strlen(name) + 1;
	struct extra *x = malloc(sizeof *x + len);
	if (!x)
		return -ENOMEM;
	store_keep(parent);
	x->parent = parent;
	memcpy(x->name, name, len);
	x->next = t->extras;
	t->extras = x;
	return 0;
}

static int set_times(struct store *s, const struct dir_times *d)
{
	struct store_inode *made;
	struct metaop_op op = {.kind = METAOP_SETATTR,
			       .flags = METAOP_SET_ATIME | METAOP_SET_MTIME,
			       .atime = d->atime,
			       .mtime = d->mtime};
	return store_exec(s, &op, NULL, NULL, d->dir, &made);
}

static void tail_freed(struct path_op *op, int res)
{
	struct data_path *path = op->path;
	path->resync->cutting = false;
	store_dirty(op->inode, STORE_DATA);
	if (res < 0 && op->gen == path->gen)
		path->resync->tree->cuts->at_once = true;
	path_op_free(op);
	ring_again(path->ring);
}

/*
 * Does one step of the delayed truncations. Returns 0 if none is left, 1 if it must be called
 * again, or a negative errno.
 */
static int cut_files(struct data_path *path)
{
	struct tree *t = path->resync->tree;
	struct cut *c = t->cuts;
	struct store_inode *made;
	uint64_t offset, length;
	if (!c)
		return 0;
	bool due = !c->at_once && local_tail_next(c->inode, c->op.size, &offset, &length);
	struct path_op *op = NULL;
	if (due)
		op = path_op_get(path);
	if (op) {
		op->inode = store_ref(c->inode);
		op->offset = offset;
		op->length = length;
		op->zero_mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
		path->resync->cutting = true;
		local_zero(op, tail_freed);
		return 1;
	}
	int rc = store_exec(path->store, &c->op, NULL, NULL, c->inode, &made);
	free_cut(&t->cuts);
	return rc < 0 ? rc : 1;
}

/* Does one step for the first of kept_ends. Returns 1, or a negative errno. */
static int keep_end(struct data_path *path)
{
	struct tree *t = path->resync->tree;
	struct cut *c = t->kept_ends;
	int rc = discard_keep_end(path, c->inode, c->op.size);
	if (rc != 0)
		return rc;
	t->kept_ends = c->next;
	c->next = t->cuts;
	t->cuts = c;
	return 1;
}

static int tree_end(struct data_path *path, uint64_t until_ns)
{
	struct tree *t = path->resync->tree;
	if (!t)
		return -EPROTO;
	int rc = cut_files(path);
	if (rc > 0)
		return rc;
	if (rc == 0 && !t->walker)
		rc = store_walk_begin(&t->walker, path->store, collect, t);
	if (rc >= 0)
		rc = store_walk_on(t->walker, until_ns);
	while (rc == 0 && t->extras && vt_boottime_ns() < until_ns) {
		rc = discard_name(path, t->extras->parent, t->extras->name, false);
		free_extra(t);
	}
	/* This needs space, so it comes after all that frees some. */
	if (rc == 0 && !t->extras && t->kept_ends)
		rc = keep_end(path);
	/* The directories' times are set last, because removing entries changes them. */
	while (rc == 0 && !t->extras && t->dirs_len > 0 && vt_boottime_ns() < until_ns) {
		const struct dir_times *d = &t->dirs[--t->dirs_len];
		rc = set_times(path->store, d);
		store_unkeep(d->dir);
	}
	if (rc == 0 && (t->extras || t->dirs_len > 0))
		return 1;
	/* Each remaining file has had its attributes set, and is flushed for that reason. */
	if (rc == 0)
		path->undurable = false;
	if (rc <= 0)
		tree_target_free(path);
	return rc;
}

/*
 * The tree is applied in pieces, because one of many files takes longer than this host may stay
 * silent towards the other.
 */

static int apply_frame(struct path_op *op, uint64_t until_ns)
{
	if (op->frame != FRAME_TREE)
		return tree_end(op->path, until_ns);
	if (op->offset != FRAME_RENAMES)
		return tree_entries(op, until_ns);
	if (op->length > 0 && op->payload[0] == REMOVALS_LETTER)
		return discard_take_removals(op);
	return renamed_repeat(op, until_ns);
}

void tree_target_step(struct data_path *path)
{
	struct path_op *op = path->resync->tree_op;
	/* Wait for a cut even if its stream has ended, so that the next stream does not meet it. */
	if (!op || path->resync->cutting)
		return;
	uint64_t until_ns = vt_boottime_ns() + PATH_PIECE_NS;
	int rc = 0; /* if its stream has ended */
	if (op->gen == path->gen)
		rc = apply_frame(op, until_ns);
	if (rc > 0) {
		ring_again(path->ring); /* the idle hook applies the next part */
		return;
	}
	if (rc == 0 && op->gen == path->gen && op->frame == FRAME_TREE_END &&
	    op->offset & FRAME_ASKS_NAMED)
		scope_send(path, op->offset);
	if (rc < 0) /* what was not reached would be deleted at the tree's end */
		stream_apply_halt(op);
	path->resync->tree_op = NULL;
	stream_apply_done(op, rc);
}
