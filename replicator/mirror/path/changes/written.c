// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A file that is outdated, torn or missing only costs a full reading, because it counts only beside
 * the map and the activity log that it names. So failures to write it are not handled.
 */
#include "mirror/path/changes/written.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "mirror/path/changes/activity_log.h"
#include "mirror/path/changes/internal.h"
#include "mirror/store/placed.h"

static const struct store_placed file = {
    .name = "written",
    .new_name = "written.new",
    .what = "list of written segments",
    .max_bytes = STORE_WRITTEN_MAX,
    .again = true,
};

static void on_change(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	const struct written *w = ctx;
	if (w->set)
		store_written_add(w->set, ino, start, end);
	if (w->next_set)
		store_written_add(w->next_set, ino, start, end);
}

/* ---- the file ---- */

static bool is_completed(const struct changes *c, const struct store_written_head *head,
			 uint64_t place)
{
	if (head->place != place || head->map_base != c->base)
		return false;
	if (!head->log[0] && !head->log[1])
		return true;
	uint64_t log = c->activity_log ? store_activity_id(c->activity_log->regions) : 0;
	return log && (log == head->log[0] || log == head->log[1]);
}

static void load(struct changes *c)
{
	struct store_written_head head = {};
	uint64_t place = c->place;
	uint8_t *bytes;
	size_t len;
	int fd = store_placed_open(&file, c->meta_dir, &place, &bytes, &len, &(struct vt_fail){});
	if (fd < 0)
		return;
	close(fd);
	struct store_written *set = store_written_decode(&head, bytes, len);
	free(bytes);
	if (!set || !is_completed(c, &head, place)) {
		store_written_free(set);
		return;
	}
	store_map_each(c->map, store_written_add, set);
	if (head.log[0] || head.log[1])
		store_activity_each(c->activity_log->regions, store_written_add, set);
	c->written.set = set;
	c->written.table = head.table;
}

void written_open(struct data_path *path)
{
	struct changes *c = path->changes;
	if (c->map)
		load(c);
	store_on_change(path->store, on_change, &c->written);
}

/*
 * Names in *head what lists all writes from now on. Returns false if nothing does: a resync clears
 * the map, and its target marks nothing on its disk.
 */
static bool name_successors(const struct changes *c, struct store_written_head *head)
{
	const struct activity_log *l = c->activity_log;
	if (!changes_kept(c->path) || store_map_stage(c->map).crashed)
		return false;
	if (!l || !l->open || !l->marks)
		return c->path->policy == PATH_SOLO && c->path->owed == 0;
	if (store_activity_base(l->regions) == c->base)
		head->log[0] = store_activity_id(l->regions);
	head->log[1] = l->next.id;
	return head->log[0] || head->log[1];
}

/* Opens the next file, and encodes its bytes. Returns false if either fails. */
static bool prepare(struct changes *c, struct store_written_head head)
{
	struct written *w = &c->written;
	head.table = w->table;
	head.map_base = c->base;
	head.place = c->place;
	w->fd = store_placed_make(&file, c->dir, &head.place);
	if (w->fd < 0)
		return false;
	w->bytes = store_written_encode(w->set, &head, &w->len);
	if (!w->bytes)
		close(w->fd);
	return w->bytes != NULL;
}

static void release(struct written *w)
{
	close(w->fd);
	free(w->bytes);
}

static struct changes *changes_of(struct ring_op *io)
{
	return (struct changes *)((char *)io - offsetof(struct changes, written.io));
}

static void begin_round(struct changes *c);

static void end_round(struct ring_op *io, int, bool)
{
	struct changes *c = changes_of(io);
	release(&c->written);
	c->written.writing = false;
	path_aside_ends(c->path);
	if (c->activity_log)
		activity_log_write(c->activity_log);
	if (c->written.again)
		begin_round(c);
}

static void on_written(struct ring_op *io, int res, bool more)
{
	struct changes *c = changes_of(io);
	if (res < 0 || (size_t)res != c->written.len || store_placed_name(&file, c->dir) < 0) {
		end_round(io, res, more);
		return;
	}
	struct io_uring_sqe *sqe = ring_sqe(c->path->ring);
	io_uring_prep_fsync(sqe, c->dir, 0);
	io->done = end_round;
	ring_attach(sqe, io);
}

static void begin_round(struct changes *c)
{
	struct written *w = &c->written;
	struct store_written_head head = {};
	w->again = w->writing;
	if (w->writing || !w->set || !name_successors(c, &head) || !prepare(c, head))
		return;
	w->writing = true;
	path_aside_begins(c->path);
	struct io_uring_sqe *sqe = ring_sqe(c->path->ring);
	io_uring_prep_write(sqe, w->fd, w->bytes, (unsigned)w->len, 0);
	sqe->rw_flags = RWF_DSYNC;
	w->io.done = on_written;
	ring_attach(sqe, &w->io);
}

bool written_allows_log(struct data_path *path, uint64_t id)
{
	struct written *w = &path->changes->written;
	if (!w->writing && w->coming_log != id) {
		w->coming_log = id;
		begin_round(path->changes);
	}
	return !w->writing;
}

/* The next pair era has another map_base, so until then the map has all writes. */
void written_close(struct data_path *path, bool whole)
{
	struct changes *c = path->changes;
	struct written *w = &c->written;
	if (!whole)
		store_placed_remove(&file, c->meta_dir, &(struct vt_fail){});
	if (!whole || !c->map || !w->set || !prepare(c, (struct store_written_head){}))
		return;
	if (pwrite(w->fd, w->bytes, w->len, 0) == (ssize_t)w->len && fdatasync(w->fd) == 0 &&
	    store_placed_name(&file, c->dir) == 0)
		fsync(c->dir);
	release(w);
}

void written_free(struct data_path *path)
{
	store_on_change(path->store, NULL, NULL);
	store_written_free(path->changes->written.set);
	store_written_free(path->changes->written.next_set);
}

/* ---- views ---- */

static int export_set(const struct store_written *set, const struct store_written_head *head)
{
	size_t len;
	uint8_t *bytes = store_written_encode(set, head, &len);
	if (!bytes)
		return -1;
	int fd = memfd_create("written", MFD_CLOEXEC);
	if (fd >= 0 && write(fd, bytes, len) != (ssize_t)len) {
		close(fd);
		fd = -1;
	}
	free(bytes);
	return fd;
}

int written_export(const struct data_path *path, uint64_t next_table)
{
	if (!path->changes)
		return -1;
	const struct written *w = &path->changes->written;
	const struct store_written_head head = {.table = w->table, .next_table = next_table};
	if (w->set)
		return export_set(w->set, &head);
	struct store_written *all = store_written_new();
	if (!all)
		return -1;
	store_written_add(all, 0, 0, STORE_MAP_TO_END);
	int fd = export_set(all, &head);
	store_written_free(all);
	return fd;
}

void written_hashing_begins(struct data_path *path, uint64_t next_table)
{
	if (!path->changes)
		return;
	struct written *w = &path->changes->written;
	store_written_free(w->next_set);
	w->next_set = store_written_new();
	w->next_table = next_table;
}

void written_hashing_ends(struct data_path *path, uint64_t next_table, bool is_stored)
{
	struct written *w = path->changes ? &path->changes->written : NULL;
	if (!w || !w->next_set || w->next_table != next_table)
		return;
	struct store_written *next = w->next_set;
	w->next_set = NULL;
	if (!is_stored) {
		store_written_free(next);
		return;
	}
	store_written_free(w->set);
	w->set = next;
	w->table = next_table;
	begin_round(path->changes);
}
