/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two data paths in one process, joined by a real link: a is the source of a resync, b its target.
 * STEPS_UNTIL runs both, with a deadline.
 */
#ifndef VMTWIN_TESTS_UNIT_MIRROR_PATH_PATH_PAIR_H
#define VMTWIN_TESTS_UNIT_MIRROR_PATH_PATH_PAIR_H

#include "tests/unit/mirror/path/data_path.h"
#include "tests/unit/protocol/link/link_pair.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>

#include "mirror/store/map.h"
#include "vm/unit/dirs.h"

#define GRAIN ((uint64_t)PATH_GRAIN)
#define LIMIT_MS 100000

struct side {
	struct data_path path;
	struct changes fileless; /* for a map that is in memory only; it has no stages */
	char home[40], store[48];
	struct end *end;
	bool synced, broken;
	unsigned hashed;			  /* grains that the source asked about */
	void (*on_frame)(struct frame_header *h); /* alters what arrives */
	bool tree_waits;			  /* as if it had very many files to look at */
};

static struct pair pair;
static struct side a = {.home = "/tmp/vmtwin-pair-a-XXXXXX"},
		   b = {.home = "/tmp/vmtwin-pair-b-XXXXXX"};

/* ---- the two hosts ---- */

static void fired(struct ring_timer *t)
{
	struct side *s = t == &a.path.pipeline->defer_timer ? &a : &b;
	struct data_path *path = &s->path;
	s->synced |= path->pipeline->deferred & PATH_EVENT_RESYNCED;
	s->broken |= path->pipeline->deferred & PATH_EVENT_BROKEN;
	path->pipeline->deferred = 0;
}

static void arrived(struct end *e)
{
	struct side *s = e == a.end ? &a : &b;
	struct pool_buf *payload = NULL;
	if (e->held_len > 0)
		payload = e->held[--e->held_len];
	if (e->h.type == FRAME_HASH)
		s->hashed += e->h.length / PATH_HASH_SIZE;
	if (s->on_frame)
		s->on_frame(&e->h);
	data_path_frame(&s->path, &e->h, payload);
}

static int open_side(struct side *s, struct end *e)
{
	struct data_path *path = &s->path;
	s->end = e;
	e->hold = true;
	e->on_frame = arrived;
	path->link = e->link;
	path->ring = e->ring;
	path->pool = e->pool;
	if (path_begin(path, s->home, 0) < 0)
		return -1;
	path->pipeline->defer_timer.fire = fired;
	path->changes = &s->fileless;
	/* What a resync sets aside goes to a folder beside the data. */
	snprintf(s->store, sizeof s->store, "%s.store", s->home);
	snprintf(path->data_dir, sizeof path->data_dir, "%s/data", s->store);
	return mkdir(s->store, 0700);
}

static void step(void)
{
	for (unsigned i = 0; i < 2; i++) {
		struct side *s = i ? &b : &a;
		stream_send_acks(&s->path);
		if (s->path.resync->source && s->path.changes == &s->fileless)
			s->path.resync->source->stage.due_ns = UINT64_MAX;
		if (s->tree_waits)
			continue;
		tree_target_step(&s->path);
		stream_send_acks(&s->path);
		resync_step(&s->path);
	}
	pair_step(&pair);
}

#define STEPS_UNTIL(cond)                                                                     \
	do {                                                                                  \
		uint64_t until_ = vt_boottime_ns() + LIMIT_MS * 1000000ull;                   \
		while (!(cond) && vt_boottime_ns() < until_)                                  \
			step();                                                               \
		if (!(cond))                                                                  \
			fail_msg("not in time: %s; %s", #cond, a.path.pipeline->broken_text); \
	} while (0)

static void end_streams(void)
{
	data_path_end_stream(&a.path);
	data_path_end_stream(&b.path);
	STEPS_UNTIL(a.path.pipeline->ops_used == 0 && b.path.pipeline->ops_used == 0);
}

/* With all that is under way, and is back. */
static inline void break_link(void)
{
	int c = pair.c.ups, l = pair.l.ups;
	link_disable(pair.c.link);
	link_disable(pair.l.link);
	data_path_link_down(&a.path);
	data_path_link_down(&b.path);
	end_streams();
	pair_enable(&pair);
	STEPS_UNTIL(pair.c.ups > c && pair.l.ups > l);
}

static void start(bool by_map)
{
	a.synced = a.broken = false;
	b.hashed = 0;
	a.path.policy = PATH_SOLO;
	data_path_start_target(&b.path);
	data_path_start_source(&a.path, by_map);
}

static inline void resync(bool by_map)
{
	start(by_map);
	STEPS_UNTIL(a.synced || a.broken);
	assert_false(a.broken);
	assert_true(a.path.resync->done_bytes == a.path.resync->total_bytes);
	end_streams();
}

/* ---- files ---- */

static const char *name_of(const struct side *s, const char *file)
{
	static char name[2][80];
	static unsigned turn;
	turn = !turn;
	snprintf(name[turn], sizeof name[turn], "%s/%s", s->home, file);
	return name[turn];
}

static void fill(const struct side *s, const char *file, uint64_t grain, unsigned count, char with)
{
	static uint8_t bytes[PATH_GRAIN];
	int fd = open(name_of(s, file), O_WRONLY | O_CREAT, 0600);
	memset(bytes, with, sizeof bytes);
	for (unsigned i = 0; i < count; i++)
		assert_int_equal(pwrite(fd, bytes, sizeof bytes, (off_t)((grain + i) * GRAIN)),
				 sizeof bytes);
	assert_int_equal(fsync(fd), 0); /* it has its blocks */
	close(fd);
}

/* The first byte of a grain; -1: there is none. */
static int at(const struct side *s, const char *file, uint64_t grain)
{
	uint8_t byte;
	int fd = open(name_of(s, file), O_RDONLY);
	ssize_t n = 0;
	if (fd >= 0)
		n = pread(fd, &byte, 1, (off_t)(grain * GRAIN));
	close(fd);
	return n == 1 ? byte : -1;
}

static int setup(void **)
{
	pair_init(&pair, false);
	pair.cc.timeout_ms = pair.lc.timeout_ms = 60000; /* nothing is lost here */
	pair_open(&pair);
	pair_enable(&pair);
	UNTIL(&pair, pair.c.ups && pair.l.ups, LIMIT_MS);
	if (open_side(&a, &pair.c) < 0)
		return -1;
	return open_side(&b, &pair.l);
}

static void close_side(struct side *s)
{
	struct data_path *path = &s->path;
	store_map_free(s->fileless.map);
	path->closing = true;
	unlink(name_of(s, "disk"));
	unlink(name_of(s, "other"));
	assert_int_equal(path_end(path, s->home), 0);
	assert_int_equal(dir_remove_tree(s->store, NULL), 0);
}

static int teardown(void **)
{
	end_streams();
	close_side(&a);
	close_side(&b);
	pair_close(&pair);
	return 0;
}

#endif
