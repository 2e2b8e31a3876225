// SPDX-License-Identifier: GPL-2.0-or-later
/* The source begins a resync by sending the names and attributes of its tree, as of one moment. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>

#include "mirror/path/resync/internal.h"

#define TREE_FRAME_MAX (1u << 20)
#define TREE_FRAMES_MAX 1000u /* the link holds 1 GiB: some ten million names */
/* After this time, a tree that was too large is read again. */
#define TOO_LARGE_NS 600000000000u
#define PIECE_NS 1000000u /* guests write in between */

/* A frame of the tree, which is sent when the whole tree has been read. */
struct tree_frame {
	struct tree_frame *next;
	size_t len;
	uint8_t payload[];
};

void tree_read_free(struct tree_read *tree)
{
	store_walk_end(tree->walker);
	free(tree->w.data);
	while (tree->first) {
		struct tree_frame *frame = tree->first;
		tree->first = frame->next;
		free(frame);
	}
	*tree = (struct tree_read){};
}

static void plain_acked(struct path_op *op)
{
	struct data_path *path = op->path;
	if (op->peer_res < 0 && !path_is_lost(op))
		path_break_stream(path, "the peer can't take over the tree of files: %s",
				  strerror(-op->peer_res));
	path_op_free(op);
}

static int add_file(struct resync_source *source, struct store_inode *inode, uint64_t data)
{
	if (source->files_len == source->files_cap) {
		uint32_t cap = source->files_cap ? source->files_cap * 2 : 64;
		struct resync_file *files = realloc(source->files, cap * sizeof *files);
		if (!files)
			return -ENOMEM;
		source->files = files;
		source->files_cap = cap;
	}
	store_keep(inode);
	source->files[source->files_len++] = (struct resync_file){.inode = inode, .data = data};
	return 0;
}

/* An unreadable attribute is an error. If it were left out, the target would delete its own. */
static int put_xattrs(struct vt_wbuf *w, struct metaop_entry *e, struct store_inode *inode)
{
	char path[STORE_PROC_PATH], list[METAOP_VALUE_MAX];
	uint8_t value[METAOP_VALUE_MAX];
	store_proc_path(inode, path);
	ssize_t n = listxattr(path, list, sizeof list);
	if (n < 0 && path_xattr_unread(errno))
		return -errno;
	e->xattr_count = 0;
	for (ssize_t at = 0; at < n; at += (ssize_t)strlen(list + at) + 1)
		if (getxattr(path, list + at, NULL, 0) >= 0)
			e->xattr_count++;
		else if (path_xattr_unread(errno))
			return -errno;
	metaop_put_entry(w, e);
	for (ssize_t at = 0; at < n; at += (ssize_t)strlen(list + at) + 1) {
		ssize_t len = getxattr(path, list + at, value, sizeof value);
		if (len < 0 && path_xattr_unread(errno))
			return -errno;
		if (len < 0)
			continue;
		struct metaop_xattr x = {.name = list + at, .value = value, .len = (uint32_t)len};
		metaop_put_xattr(w, &x);
	}
	return 0;
}

static int put_entry(struct vt_wbuf *w, struct store_inode *parent, const char *name,
		     struct store_inode *inode, const struct stat *st, bool link)
{
	char target[METAOP_TARGET_MAX + 1] = "";
	if (S_ISLNK(st->st_mode)) {
		ssize_t n = readlinkat(store_fd(inode), "", target, sizeof target);
		if (n < 0 || (size_t)n == sizeof target)
			return n < 0 ? -errno : -ENAMETOOLONG;
		target[n] = 0;
	}
	struct metaop_entry e = {
	    .file = inode->id,
	    .parent = parent ? parent->id : 0,
	    .link = link,
	    .mode = st->st_mode & (S_IFMT | 07777),
	    .uid = st->st_uid,
	    .gid = st->st_gid,
	    .size = S_ISREG(st->st_mode) ? (uint64_t)st->st_size : 0,
	    .atime = {.sec = st->st_atim.tv_sec, .nsec = (uint32_t)st->st_atim.tv_nsec},
	    .mtime = {.sec = st->st_mtim.tv_sec, .nsec = (uint32_t)st->st_mtim.tv_nsec},
	    .name = name,
	    .target = target,
	};
	return put_xattrs(w, &e, inode);
}

static int end_frame(struct tree_read *tree)
{
	if (tree->w.len == 0)
		return 0;
	tree->frames++;
	if (tree->frames > TREE_FRAMES_MAX)
		return -E2BIG;
	struct tree_frame *frame = malloc(sizeof *frame + tree->w.len);
	if (!frame)
		return -ENOMEM;
	frame->next = NULL;
	frame->len = tree->w.len;
	memcpy(frame->payload, tree->w.data, tree->w.len);
	*tree->last = frame;
	tree->last = &frame->next;
	vt_wbuf_init(&tree->w, tree->w.data, tree->w.cap);
	return 0;
}

static int visit(void *ctx, struct store_inode *parent, const char *name, struct store_inode *inode,
		 const struct stat *st)
{
	struct data_path *path = ctx;
	struct tree_read *tree = &path->resync->source->tree;
	bool link = inode->id != 0;
	if (!link) {
		store_set_id(inode, path->next_id++);
		inode->timed = false;
	}
	size_t before = tree->w.len;
	int rc = put_entry(&tree->w, parent, name, inode, st, link);
	/* If the frame is full, the entry begins the next one. */
	if (rc >= 0 && tree->w.failed && before > 0) {
		tree->w.failed = false;
		tree->w.len = before;
		rc = end_frame(tree);
		if (rc >= 0)
			rc = put_entry(&tree->w, parent, name, inode, st, link);
	}
	if (rc >= 0 && tree->w.failed)
		rc = -E2BIG;
	if (rc < 0 || link || !S_ISREG(st->st_mode))
		return rc;
	uint64_t data = (uint64_t)st->st_blocks * 512, size = (uint64_t)st->st_size;
	data = data < size ? data : size;
	/* By maps the total is less, and not known yet. */
	if (!path->resync->source->by_map)
		path->resync->total_bytes += data;
	return add_file(path->resync->source, inode, data);
}

static int tree_begin(struct data_path *path)
{
	struct store_inode *root = store_root(path->store);
	struct stat st;
	path->resync->source = calloc(1, sizeof *path->resync->source);
	if (!path->resync->source)
		return -ENOMEM;
	path->phase = RESYNC_TREE;
	path->first_new = UINT64_MAX;
	uint8_t *mem = malloc(TREE_FRAME_MAX);
	if (!mem)
		return -ENOMEM;
	path->resync->source->by_map = path->resync->by_map && changes_map(path);
	struct tree_read *tree = &path->resync->source->tree;
	vt_wbuf_init(&tree->w, mem, TREE_FRAME_MAX);
	tree->last = &tree->first;
	int rc = store_stat(root, &st);
	if (rc >= 0)
		rc = visit(path, NULL, "", root, &st);
	if (rc < 0)
		return rc;
	return store_walk_begin(&tree->walker, path->store, visit, path);
}

/* The target has sent its dirty ranges before this acknowledgement. */
static void end_acked(struct path_op *op)
{
	struct data_path *path = op->path;
	bool good = op->gen == path->gen && !path_is_lost(op) && op->peer_res >= 0;
	plain_acked(op);
	if (good)
		removals_forget(path);
	if (good && path->phase == RESYNC_TAKING_OVER)
		withheld_no_more(path);
}

static int send_tree(struct data_path *path)
{
	struct tree_read *tree = &path->resync->source->tree;
	int rc = end_frame(tree);
	if (rc >= 0)
		rc = renamed_send(path);
	if (rc >= 0)
		rc = discard_send_removals(path);
	while (tree->first && rc >= 0) {
		struct tree_frame *f = tree->first;
		rc = stream_emit_plain(path, FRAME_TREE, 0, f->payload, f->len, plain_acked);
		tree->first = f->next;
		free(f); /* the link has it now */
	}
	if (rc < 0)
		return rc;
	return stream_emit_plain(path, FRAME_TREE_END,
				 path->resync->source->by_map ? activity_log_note(path) : 0, NULL,
				 0, end_acked);
}

/* Starts the stream and lets the guest continue. rc is the result of reading the tree. */
static void tree_read(struct data_path *path, int rc)
{
	stream_become_source(path);
	if (rc >= 0)
		rc = send_tree(path);
	if (rc == -E2BIG) {
		path->resync->too_large_ns =
		    path->resync->too_large_ns ? path->resync->too_large_ns : vt_boottime_ns();
		path_break_stream(path,
				  "too many files: their names and attributes take more than 1 GB. "
				  "Pack or delete some; they are counted every 10 minutes");
		return;
	}
	if (rc < 0) {
		path_break_stream(path, "can't read the tree of the store: %s", strerror(-rc));
		return;
	}
	tree_read_free(&path->resync->source->tree);
	path->first_new = path->next_id;
	path->phase = RESYNC_TAKING_OVER;
	path_pump(path);
}

static bool link_lost(struct data_path *path)
{
	if (link_is_up(path->link))
		return false;
	stream_call_off(path);
	resync_forget(path);
	path_pump(path);
	return true;
}

void tree_read_step(struct data_path *path)
{
	if (path->role != STREAM_STARTING || link_lost(path))
		return;
	int rc = store_walk_on(path->resync->source->tree.walker, vt_boottime_ns() + PIECE_NS);
	if (rc > 0)
		ring_again(path->ring); /* the idle hook reads the next part */
	else
		tree_read(path, rc);
}

void resync_try_tree(struct data_path *path)
{
	if (path->role != STREAM_STARTING || path->running > 0 || path->resync->source ||
	    link_lost(path))
		return;
	path->resync->total_bytes = path->resync->done_bytes = path->resync->sent_bytes = 0;
	if (path->resync->too_large_ns &&
	    vt_boottime_ns() - path->resync->too_large_ns > TOO_LARGE_NS)
		path->resync->too_large_ns = 0;
	/* A tree that was recently too large is not read, because guests would wait in vain. */
	int rc = -E2BIG;
	if (!path->resync->too_large_ns)
		rc = tree_begin(path);
	if (rc < 0)
		tree_read(path, rc);
	else
		ring_again(path->ring);
}
