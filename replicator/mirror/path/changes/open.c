// SPDX-License-Identifier: GPL-2.0-or-later
/* Loads the map of changes when the worker starts, or rebuilds it from the activity log. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "protocol/core/activity.h"
#include "mirror/path/changes/internal.h"
#include "mirror/path/changes/activity_log.h"
#include "mirror/store/mapfile.h"
#include "mirror/store/placed.h"

#define REGION (4u << 20) /* the bytes that one record stands for */
#define RECORDS_MIN 4096u

/* Returns enough records for all that the disk can hold, within the map's own limit. */
static uint32_t records_for(const char *data_dir)
{
	struct statvfs fs;
	if (statvfs(data_dir, &fs) < 0)
		return STORE_MAP_RECORDS;
	uint64_t n = fs.f_blocks * fs.f_frsize / REGION + RECORDS_MIN;
	return n < STORE_MAP_RECORDS ? (uint32_t)n : STORE_MAP_RECORDS;
}

static void mark_logged(void *ctx, uint64_t ino, uint64_t start, uint64_t end)
{
	store_map_add_unsure(ctx, ino, start, end);
}

/*
 * Builds the map from the activity log, after the host or its worker has crashed in a pair. Returns
 * false if that is not possible.
 */
static bool take_activity_log(struct changes *c, const struct core_durable *durable)
{
	if (!c->activity_log || !c->activity_log->open ||
	    !core_log_becomes_map(store_activity_base(c->activity_log->regions), durable))
		return false;
	c->map = store_map_new(c->place, durable->map_base, c->records);
	if (!c->map)
		return false;
	store_activity_each(c->activity_log->regions, mark_logged, c->map);
	store_map_take_log(c->map);
	if (!core_ran_ahead(durable))
		c->since_crash = store_map_new(0, 0, RECORDS_MIN);
	return true;
}

static int read_file(struct changes *c, const struct core_durable *durable, struct vt_fail *fail)
{
	int rc = store_map_open(&c->map, &c->fd, c->meta_dir, c->place, fail);
	if (rc == 0 && store_map_covers(c->map, durable->map_base))
		return 0;
	if (rc < 0 && rc != -ENOENT)
		return rc;
	store_map_free(c->map);
	c->map = NULL;
	if (c->fd >= 0)
		close(c->fd);
	c->fd = -1;
	if (take_activity_log(c, durable))
		return 0;
	return vt_fail(fail, -ESTALE,
		       "this host did not stop in order while the two were in sync, or its disk "
		       "was replaced by an older copy");
}

int changes_open(struct changes **out, const char *meta_dir, const char *data_dir,
		 const struct core_durable *durable, struct vt_fail *fail)
{
	uint64_t since = durable ? durable->map_base : 0;
	struct changes *c = calloc(1, sizeof *c);
	*out = NULL;
	if (!c || strlen(meta_dir) >= sizeof c->meta_dir) {
		free(c);
		return vt_fail(fail, -ENOMEM, "no memory for the map of changes");
	}
	strcpy(c->meta_dir, meta_dir);
	c->base = since;
	c->fd = c->left_fd = -1;
	c->waiting.tail = &c->waiting.head;
	c->records = records_for(data_dir);
	c->dir = open(meta_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc;
	if (c->dir < 0)
		rc = -errno;
	else
		rc = store_place_of(data_dir, &c->place);
	if (rc < 0) {
		if (c->dir >= 0)
			close(c->dir);
		free(c);
		return vt_fail(fail, rc, "no map of changes can be kept in %s: %s", meta_dir,
			       strerror(-rc));
	}
	c->activity_log = activity_log_open(c->meta_dir, c->dir, c->place, since);
	*out = c;
	if (since)
		return read_file(c, durable, fail);
	return 0;
}

struct newer {
	struct store_map *map;
	struct statx_timestamp than;
};

static bool is_after(const struct statx_timestamp *a, const struct statx_timestamp *b)
{
	return a->tv_sec != b->tv_sec ? a->tv_sec > b->tv_sec : a->tv_nsec > b->tv_nsec;
}

static int mark_newer(void *ctx, struct store_inode *parent, const char *name,
		      struct store_inode *inode, const struct stat *st)
{
	struct newer *n = ctx;
	struct statx sx;
	(void)parent, (void)name;
	if (!S_ISREG(st->st_mode))
		return 0;
	int rc = statx(store_fd(inode), "", AT_EMPTY_PATH, STATX_BTIME, &sx);
	if (rc == 0 && sx.stx_mask & STATX_BTIME && !is_after(&sx.stx_btime, &n->than))
		return 0;
	store_map_add(n->map, inode->ino, 0, STORE_MAP_TO_END);
	return 0;
}

/*
 * Marks each file as wholly dirty that somebody has put into the store, perhaps from a backup,
 * while the worker did not run. Such a file is younger than the map's file, which is as old as the
 * map. The activity log's file is reused, but it is written for each new file, so there the time of
 * its last change counts.
 */
static void mark_strangers(struct data_path *path, const struct changes *c)
{
	struct newer n = {.map = changes_map(path)};
	struct statx sx;
	bool logged = c->fd < 0 && c->activity_log;
	if (statx(logged ? c->activity_log->fd : c->fd, "", AT_EMPTY_PATH,
		  STATX_BTIME | STATX_MTIME, &sx) == 0)
		n.than = logged ? sx.stx_mtime : sx.stx_btime;
	if (store_walk(path->store, mark_newer, &n) < 0)
		store_map_all(changes_map(path));
}

void changes_attach(struct data_path *path, struct changes *c)
{
	path->changes = c;
	if (!c)
		return;
	c->path = path;
	c->turn = 1;
	if (c->activity_log)
		c->activity_log->path = path;
	written_open(path);
	if (!changes_map(path))
		return;
	c->stages.forgets = store_map_stage(changes_map(path)).crashed;
	mark_strangers(path, c);
}
