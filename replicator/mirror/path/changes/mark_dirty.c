// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Decides what an operation marks dirty, and where. A host that is alone uses the map of changes, a
 * pair uses the activity log, and the target of a resync also records what it has received
 * (stage.c). That target knows a file by its path. So a file that gets a new path is dirty as a
 * whole, and all files are if a directory gets one.
 */
#include <errno.h>
#include <sys/stat.h>

#include "mirror/path/changes/internal.h"
#include "mirror/path/changes/activity_log.h"
#include "mirror/store/map.h"

enum list { MAP, ACTIVITY_LOG, RECEIVED };

/* A change of names or attributes. The files are NULL if there are none, or none here. */
struct change {
	struct data_path *path;
	const struct metaop_op *op;
	struct store_inode *file, *parent, *parent2, *made;
	enum list in;
};

/*
 * Marks a range as dirty; file 0 means all files. For the map it returns a ticket. For the activity
 * log it returns 1 if the mark is not on the disk yet. Otherwise it returns 0.
 */
static uint64_t mark_range(struct data_path *path, enum list in, uint64_t file, uint64_t start,
			   uint64_t end)
{
	if (in == MAP && path->changes->since_crash)
		store_map_add(path->changes->since_crash, file, start, end);
	if (in == MAP)
		return store_map_add(changes_map(path), file, start, end);
	if (in == ACTIVITY_LOG)
		return !activity_log_touch(path, file, start, end);
	stage_receives(path, file, start, end);
	return 0;
}

static uint64_t later(uint64_t a, uint64_t b)
{
	return a > b ? a : b;
}

static uint64_t mark_file(const struct change *c, const struct store_inode *inode)
{
	if (inode && S_ISDIR(inode->mode))
		return mark_range(c->path, c->in, 0, 0, STORE_MAP_TO_END);
	if (!inode || !S_ISREG(inode->mode))
		return 0;
	if (c->in == MAP && c->op->kind != METAOP_CREATE) /* the peer has it under another name */
		return store_map_add_unsure(changes_map(c->path), inode->ino, 0, STORE_MAP_TO_END);
	return mark_range(c->path, c->in, inode->ino, 0, STORE_MAP_TO_END);
}

/* Before a renaming and after it, the file has one of the two names. */
static uint64_t mark_entry(const struct change *c, struct store_inode *dir, const char *name)
{
	struct store_inode *inode;
	struct stat st;
	if (!dir)
		return 0;
	int rc = store_lookup(c->path->store, dir, name, &inode, &st);
	if (rc == -ENOENT)
		return 0;
	if (rc < 0)
		return mark_range(c->path, c->in, 0, 0, STORE_MAP_TO_END);
	uint64_t ticket = mark_file(c, inode);
	store_unref(inode);
	return ticket;
}

/*
 * Returns where a dirty range begins: at start, or at the end of the file if that lies before. A
 * power cut may have left a new file that nobody had marked dirty yet. It was empty, and where it
 * gets a hole now, the other host may have an older file's data under this name.
 */
static uint64_t from_end(struct store_inode *inode, uint64_t start)
{
	struct stat st;
	if (start <= inode->reaches) /* nearly always: the kernel is not asked for each write */
		return start;
	if (store_stat(inode, &st) < 0)
		return 0;
	inode->reaches = (uint64_t)st.st_size;
	return (uint64_t)st.st_size < start ? (uint64_t)st.st_size : start;
}

static uint64_t mark_meta(const struct change *c)
{
	const struct metaop_op *m = c->op;
	switch (m->kind) {
	case METAOP_CREATE:
		return S_ISREG(m->mode) ? mark_file(c, c->made) : 0;
	case METAOP_LINK:
		return mark_file(c, c->file);
	case METAOP_RENAME:
		return later(mark_entry(c, c->parent, m->name),
			     mark_entry(c, c->parent2, m->name2));
	case METAOP_SETATTR:
		if (m->flags & METAOP_SET_SIZE && c->file)
			return mark_range(c->path, c->in, c->file->ino, from_end(c->file, m->size),
					  STORE_MAP_TO_END);
		return 0;
	default:
		return 0; /* names that are gone, attributes: a resync compares them all */
	}
}

static uint64_t mark_op(const struct path_op *op, enum list in)
{
	const struct change c = {op->path,    &op->meta, op->inode, op->parent,
				 op->parent2, op->made,	 in};
	if (op->frame == FRAME_META)
		return mark_meta(&c);
	if (op->frame != FRAME_WRITE && op->frame != FRAME_ZERO && op->frame != FRAME_COPY)
		return 0;
	return mark_range(op->path, in, op->inode->ino, from_end(op->inode, op->offset),
			  op->offset + op->length);
}

static bool is_marked(const struct path_op *op)
{
	return op->marked == changes_turn(op->path);
}

static void mark_once(struct path_op *op)
{
	if (is_marked(op))
		return;
	op->marked = changes_turn(op->path);
	op->ticket = mark_op(op, MAP);
}

/* ---- in a pair, and as a target ---- */

static struct store_inode *by_id(const struct data_path *path, uint64_t id)
{
	if (!id)
		return NULL;
	return store_by_id(path->store, id);
}

/* Marks what a received frame will change. A FRAME_META has not been decoded into op yet. */
static uint64_t mark_frame(const struct path_op *op, enum list in)
{
	struct data_path *path = op->path;
	struct metaop_op m;
	if (op->frame != FRAME_META)
		return mark_op(op, in);
	if (metaop_get_op(&m, op->payload, op->length) < 0)
		return 0;
	const struct change c = {.path = path,
				 .op = &m,
				 .file = by_id(path, m.file),
				 .parent = by_id(path, m.parent),
				 .parent2 = by_id(path, m.parent2),
				 .in = in};
	return mark_meta(&c);
}

/*
 * Returns true if no mark is missing. Otherwise op waits for the log, and is checked again when it
 * restarts, because a checkpoint may have begun meanwhile.
 */
static bool logged(struct path_op *op, uint64_t missing)
{
	if (!missing)
		return true;
	activity_log_wait(op);
	return false;
}

static bool has_activity_log(const struct data_path *path)
{
	const struct activity_log *l = changes_activity_log(path);
	return l && l->open;
}

static bool receives(const struct data_path *path)
{
	return changes_map(path) && path->changes->stages.receives;
}

bool changes_apply(struct path_op *op)
{
	if (receives(op->path) && !(op->zero_mode & FRAME_IF_ROOM))
		mark_frame(op, RECEIVED);
	return !has_activity_log(op->path) || logged(op, mark_frame(op, ACTIVITY_LOG));
}

/*
 * Nothing may be written to a new file that is not marked dirty, so its creation is not answered
 * until the mark is on the disk.
 */
static bool activity_log_due(const struct path_op *op)
{
	struct activity_log *l = changes_activity_log(op->path);
	if (!op->made || !S_ISREG(op->made->mode) || !l || !l->marks ||
	    activity_log_touch(op->path, op->made->ino, 0, STORE_MAP_TO_END))
		return false;
	l->due = true;
	return true;
}

bool changes_applied(struct path_op *op)
{
	if (receives(op->path) && op->made)
		mark_op(op, RECEIVED);
	return logged(op, activity_log_due(op));
}

static void touch_data(const struct path_op *op)
{
	if (op->inode && op->frame != FRAME_META)
		mark_op(op, ACTIVITY_LOG);
}

void changes_touch_all(struct data_path *path)
{
	for (const struct path_op *op = path->oldest_op; op; op = op->list_next)
		if (op->life.local != LOCAL_WAITING)
			mark_op(op, ACTIVITY_LOG);
	path_each_in_ranges(path, touch_data);
}

/* ---- a guest's operation ---- */

bool changes_before(struct path_op *op)
{
	struct data_path *path = op->path;
	if (path->policy == PATH_PAIR && has_activity_log(path))
		return logged(op, mark_op(op, ACTIVITY_LOG));
	if (!changes_map(path) || path->policy != PATH_SOLO)
		return true;
	mark_once(op);
	if (!changes_due(op))
		return true;
	changes_wait(op);
	return false;
}

void changes_made(struct path_op *op)
{
	if (activity_log_due(op))
		activity_log_write(changes_activity_log(op->path));
	if (!changes_map(op->path) || !op->made || op->path->policy != PATH_SOLO)
		return;
	op->ticket = mark_op(op, MAP);
	if (changes_due(op))
		changes_write(op->path);
}

bool changes_due(const struct path_op *op)
{
	const struct data_path *path = op->path;
	if (activity_log_due(op))
		return true;
	return changes_map(path) && is_marked(op) &&
	       store_map_stored_to(changes_map(path)) < op->ticket;
}

/* If both hosts refused it as invalid or unsupported, neither has written anything. */
static bool same_everywhere(const struct path_op *op)
{
	if (op->frame == FRAME_META && op->local_res < 0)
		return true;
	bool confirmed = op->life.peer == PEER_CONFIRMED;
	bool both = confirmed && op->local_res >= 0 && op->peer_res >= 0;
	bool neither = confirmed && op->local_res == op->peer_res &&
		       (op->local_res == -EINVAL || op->local_res == -EOPNOTSUPP);
	return both || neither;
}

void changes_end(struct path_op *op)
{
	if (changes_map(op->path) && op->life.local != LOCAL_WAITING && !same_everywhere(op))
		mark_once(op);
}

void changes_differ(struct data_path *path, const struct store_inode *inode, uint64_t offset,
		    uint64_t length)
{
	if (!changes_map(path) || !inode)
		return;
	mark_range(path, MAP, inode->ino, offset, offset + length);
	/* The map is in memory only, and may end with this worker. */
	if (has_activity_log(path) &&
	    !activity_log_touch(path, inode->ino, offset, offset + length))
		activity_log_write(changes_activity_log(path));
}

const struct store_map *changes_since_crash(const struct data_path *path)
{
	return changes_map(path) ? path->changes->since_crash : NULL;
}

void changes_running(struct data_path *path)
{
	for (struct path_op *op = changes_map(path) ? path->oldest_op : NULL; op;
	     op = op->list_next)
		if (op->life.local != LOCAL_WAITING)
			mark_once(op);
}
