// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The activity log in the data path: in a pair nothing is changed before the disk names it, on
 * either host; a checkpoint that is interrupted at any step leaves a log that names enough, or ids
 * that differ.
 */
#include "tests/unit/mirror/path/one_path.h"

#include <signal.h>
#include <sys/resource.h>

#include "mirror/path/changes/activity_log.h"
#include "mirror/store/activity_file.h"
#include "mirror/store/placed.h"
#include "protocol/wire/activity_block.h"

#define REGION ((uint64_t)ACTIVITY_REGION)
#define FILE_ID 5u

static struct activity_log *log_of_path(void)
{
	return changes_activity_log(&path);
}

/* What a worker that starts now would find. */
static uint64_t id_on_disk, base_on_disk;
static bool on_disk(const struct store_inode *inode, uint64_t start_at, uint64_t end_at)
{
	struct vt_fail fail = {};
	uint64_t place;
	struct store_activity *log = store_activity_new();
	assert_int_equal(store_place_of(data, &place), 0);
	int fd = store_activity_open(log, meta, place, &fail);
	bool yes = fd >= 0 && store_activity_touch(log, inode->ino, start_at, end_at);
	id_on_disk = fd >= 0 ? store_activity_id(log) : 0;
	base_on_disk = fd >= 0 ? store_activity_base(log) : 0;
	if (fd >= 0)
		close(fd);
	store_activity_free(log);
	return yes;
}

#define UNTIL(cond)                                                   \
	do {                                                          \
		uint64_t end_ns_ = vt_boottime_ns() + 30000000000ull; \
		while (!(cond) && vt_boottime_ns() < end_ns_)         \
			ring_step(path.ring, end_ns_);                \
		assert_true(cond);                                    \
	} while (0)

static void begin_era(void)
{
	bool done = false;
	changes_begin_with_activity_log(&path, SINCE + 1, is_done, &done);
	UNTIL(done);
}

static void as(enum stream_role stream)
{
	path.policy = stream == STREAM_SOURCE ? PATH_PAIR : PATH_READONLY;
	path.role = stream;
	path.resumable = true;
	path.gen = 1;
	applied_reset(&path.stream->applied);
}

static int setup_pair(void **state)
{
	if (setup(state) < 0)
		return -1;
	path.pool = pool_create(8);
	store_set_id(file, FILE_ID);
	as(STREAM_SOURCE);
	if (!path.pool)
		return -1;
	return ftruncate(store_write_fd(file), 64 * (off_t)REGION);
}

/* What a test that failed has left. */
static void end_all(void)
{
	for (struct path_op *op = path.oldest_op; op; op = op->list_next)
		op->life.guest = GUEST_GIVEN_UP;
	until_written();
	path_pump(&path);
	while (path.oldest_op)
		path_local_done(path.oldest_op, 0);
}

static int teardown_pair(void **state)
{
	data_path_end_stream(&path);
	end_all();
	UNTIL(path.pipeline->ops_used == 0);
	ring_timer_cancel(path.ring, &path.pipeline->defer_timer);
	int rc = teardown(state);
	pool_destroy(path.pool);
	return rc;
}

static struct path_op *write_at(uint64_t offset)
{
	struct path_op *op = new_op(FRAME_WRITE, file, offset, 4096);
	path_guest_submit(op);
	return op;
}

static void a_write_waits_for_its_region(void **)
{
	begin_era();
	assert_false(on_disk(file, 0, 1));
	assert_true(base_on_disk == SINCE + 1 && id_on_disk == activity_id_of(SINCE + 1));
	struct path_op *op = write_at(3 * REGION);
	assert_int_equal(started, 0);
	until_written();
	assert_int_equal(started, 1);
	assert_true(on_disk(file, 3 * REGION, 4 * REGION));
	struct path_op *second = write_at(4 * REGION - 4096);
	assert_int_equal(started, 2);
	end(op);
	end(second);
}

/* Its data may still be on the way when the flush before the new log is over. */
static void what_is_under_way_is_named_from_the_beginning(void **)
{
	bool done = false;
	struct path_op *op = write_at(7 * REGION);
	assert_int_equal(started, 1);
	changes_begin_with_activity_log(&path, SINCE + 1, is_done, &done);
	assert_false(done);
	struct path_op *next = write_at(9 * REGION);
	assert_int_equal(started, 1);
	UNTIL(done);
	until_written();
	assert_int_equal(started, 2);
	assert_true(on_disk(file, 7 * REGION, 8 * REGION));
	assert_true(on_disk(file, 9 * REGION, 10 * REGION));
	end(op);
	end(next);
}

static void names_and_sizes_name_whole_files(void **)
{
	begin_era();
	struct path_op *op =
	    new_meta((struct metaop_op){.kind = METAOP_RENAME, .name = "disk", .name2 = "other"},
		     NULL);
	path_guest_submit(op);
	assert_int_equal(started, 0);
	until_written();
	assert_int_equal(started, 1);
	assert_true(on_disk(file, 0, STORE_MAP_TO_END));
	end(op);
	op = new_meta((struct metaop_op){.kind = METAOP_CREATE, .name = "new", .mode = S_IFREG},
		      NULL);
	path_guest_submit(op);
	assert_int_equal(started, 2);
	op->made = make("new", S_IFREG | 0600);
	path_release_range(op);
	changes_made(op);
	assert_true(changes_due(op));
	until_written();
	assert_false(changes_due(op));
	assert_true(on_disk(op->made, 0, STORE_MAP_TO_END));
	end(op);
}

/* ---- the target ---- */

static void receive(uint8_t type, uint64_t seq, uint64_t offset, uint32_t length)
{
	struct frame_header h = {.type = type,
				 .seq = seq,
				 .file = FILE_ID,
				 .offset = offset,
				 .length = length};
	struct pool_buf *buf = NULL;
	if (length > 0) {
		buf = pool_get(path.pool, false);
		buf->data = buf->mem;
		memset(buf->mem, 'x', length);
	}
	if (type == FRAME_FLUSH)
		h.file = 0;
	data_path_frame(&path, &h, buf);
}

static bool applied(uint64_t seq)
{
	return path.stream->applied.done[seq % APPLIED_SIZE];
}

static int32_t result(uint64_t seq)
{
	bool *done = &path.stream->applied.done[seq % APPLIED_SIZE];
	UNTIL(*done);
	return path.stream->applied.result[seq % APPLIED_SIZE];
}

static bool has_data(void)
{
	uint8_t byte = 0;
	assert_int_equal(pread(store_data_fd(file), &byte, 1, 0), 1);
	return byte;
}

static void the_target_names_before_it_writes(void **)
{
	as(STREAM_TARGET);
	begin_era();
	receive(FRAME_WRITE, 1, 0, 4096);
	assert_true(changes_writing(&path));
	while (changes_writing(&path)) {
		assert_false(has_data());
		assert_int_equal(ring_step(path.ring, vt_boottime_ns() + 1000000000u), 0);
	}
	assert_true(on_disk(file, 0, 1));
	assert_int_equal(result(1), 0);
	assert_true(has_data());
}

static void the_target_names_a_new_file_before_it_answers(void **)
{
	uint8_t bytes[METAOP_OP_MAX];
	struct vt_wbuf w;
	struct metaop_op op = {.kind = METAOP_CREATE,
			       .mode = S_IFREG | 0600,
			       .name = "new",
			       .file = 9};
	as(STREAM_TARGET);
	store_set_id(store_root(path.store), 1);
	op.parent = 1;
	begin_era();
	vt_wbuf_init(&w, bytes, sizeof bytes);
	metaop_put_op(&w, &op);
	struct frame_header h = {.type = FRAME_META, .seq = 1, .length = (uint32_t)w.len};
	struct pool_buf *buf = pool_get(path.pool, false);
	buf->data = buf->mem;
	memcpy(buf->mem, bytes, w.len);
	data_path_frame(&path, &h, buf);
	assert_non_null(store_by_id(path.store, 9));
	assert_false(applied(1));
	assert_int_equal(result(1), 0);
	assert_true(on_disk(store_by_id(path.store, 9), 0, STORE_MAP_TO_END));
}

/* ---- checkpoints ---- */

static void answer(uint64_t seq, int32_t res)
{
	uint8_t bytes[12];
	struct vt_wbuf w;
	vt_wbuf_init(&w, bytes, sizeof bytes);
	vt_put_u64(&w, seq);
	vt_put_u32(&w, (uint32_t)res);
	stream_on_acks(&path, bytes, sizeof bytes);
}

static void step_until_sent(uint64_t next_seq)
{
	UNTIL(path.next_seq >= next_seq);
}

/* The file is named in regions 1 and 2, and the log is as long as makes it begin anew. */
static struct path_op *long_log(void)
{
	begin_era();
	activity_log_touch(&path, file->ino, REGION, 3 * REGION);
	activity_log_touch(&path, 0, 0, STORE_MAP_TO_END);
	activity_log_write(log_of_path());
	until_written();
	assert_true(on_disk(file, REGION, 3 * REGION));
	struct path_op *op = write_at(REGION); /* under way in what follows */
	stream_checkpoint(&path, 20000000000u);
	assert_int_equal(path.next_seq, 2);
	assert_int_equal(path.stream->window[1]->offset, FRAME_MARKS_LOG);
	return op;
}

static void a_checkpoint_of_the_source(void **)
{
	struct path_op *op = long_log();
	store_map_add(path.changes->map, file->ino, 30 * REGION,
		      31 * REGION); /* the peer refused it */
	answer(1, 0);
	step_until_sent(3); /* when it is flushed here too */
	uint64_t id = path.stream->window[2]->offset;
	assert_true(activity_id_ok(id));
	assert_true(on_disk(file, 2 * REGION, 3 * REGION));
	assert_true(id_on_disk == activity_id_of(SINCE + 1));
	answer(2, 0);
	/* The old file names it, but it is about to go. */
	struct path_op *next = write_at(2 * REGION + 8192);
	assert_int_equal(started, 1);
	until_written();
	assert_int_equal(started, 2);
	assert_true(on_disk(file, REGION, 2 * REGION) && id_on_disk == id);
	assert_true(on_disk(file, 2 * REGION, 3 * REGION));
	assert_true(on_disk(file, 30 * REGION, 31 * REGION));
	assert_false(on_disk(file, 3 * REGION, 4 * REGION));
	stream_checkpoint(&path, 90000000000u);
	assert_int_equal(path.next_seq, 3);
	end(op);
	end(next);
}

/* The stream ends before the last answer: perhaps the other host has the new id, perhaps not. */
static void an_interrupted_checkpoint_keeps_the_log(void **)
{
	for (unsigned at = 0; at < 3; at++) {
		struct path_op *op = long_log();
		if (at > 0)
			answer(1, 0);
		if (at > 1)
			step_until_sent(3);
		data_path_end_stream(&path);
		until_written();
		assert_true(on_disk(file, REGION, 3 * REGION));
		assert_true(id_on_disk == activity_id_of(SINCE + 1));
		end(op);
		UNTIL(path.pipeline->ops_used == 0);
		as(STREAM_SOURCE);
		path.gen = 10 + at;
		if (at < 2)
			continue;
		/* It is made up for at once, however short the log is. */
		store_activity_mark(log_of_path()->regions);
		stream_checkpoint(&path, 21000000001u);
		assert_int_equal(path.next_seq, 2);
	}
}

/* The kernel reports a lost write once: to the guest's fsync, not to the checkpoint's flush. */
static void a_checkpoint_is_none_if_the_disk_has_failed(void **)
{
	struct path_op *op = long_log();
	answer(1, 0);
	step_until_sent(3);
	path.disk_error = EIO;
	answer(2, 0);
	until_written();
	assert_true(on_disk(file, REGION, 3 * REGION) && id_on_disk == activity_id_of(SINCE + 1));
	assert_false(changes_kept(&path));
	end(op);
}

static void a_checkpoint_that_the_peer_refuses_ends_the_log(void **)
{
	struct path_op *op = long_log();
	answer(1, 0);
	step_until_sent(3);
	answer(2, -ESTALE);
	assert_false(on_disk(file, REGION, 3 * REGION));
	assert_int_equal(id_on_disk, 0);
	struct path_op *next = write_at(40 * REGION); /* the pair goes on */
	assert_int_equal(started, 2);
	end(op);
	end(next);
}

static void a_checkpoint_of_the_target(void **)
{
	const uint64_t id = 4096;
	as(STREAM_TARGET);
	begin_era();
	receive(FRAME_WRITE, 1, 0, 4096);
	receive(FRAME_FLUSH, 2, FRAME_MARKS_LOG, 0);
	receive(FRAME_WRITE, 3, 2 * REGION, 4096);
	assert_int_equal(result(3), 0);
	assert_true(on_disk(file, 0, 1));
	receive(FRAME_FLUSH, 4, id, 0);
	assert_false(applied(4));
	assert_int_equal(result(4), 0);
	assert_true(on_disk(file, 2 * REGION, 2 * REGION + 1) && id_on_disk == id);
	assert_false(on_disk(file, 0, 1));
	assert_true(base_on_disk == SINCE + 1);
	/* Of a stream that did not begin it, and what no id can be. */
	receive(FRAME_FLUSH, 5, 2, 0);
	assert_int_equal(result(5), -ESTALE);
	path.gen++;
	applied_reset(&path.stream->applied);
	receive(FRAME_FLUSH, 1, id + 4, 0);
	assert_int_equal(result(1), -ESTALE);
	assert_true(!on_disk(file, 0, 1) && id_on_disk == id);
}

/* ---- no log, and what becomes of one ---- */

static void without_space_the_pair_goes_on(void **)
{
	signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){100000, RLIM_INFINITY}), 0);
	begin_era();
	assert_int_equal(setrlimit(RLIMIT_FSIZE, &(struct rlimit){RLIM_INFINITY, RLIM_INFINITY}),
			 0);
	assert_false(on_disk(file, 0, 1));
	assert_int_equal(id_on_disk, 0);
	struct path_op *op = write_at(0);
	assert_int_equal(started, 1);
	assert_true(changes_kept(&path));
	end(op);
}

static bool starts_with(enum core_standing standing, uint64_t base, uint64_t *from, uint64_t *to)
{
	const struct core_durable durable = {.standing = standing, .map_base = base};
	struct vt_fail fail = {};
	struct changes *again;
	struct data_path other = {.store = path.store};
	int rc = changes_open(&again, meta, data, &durable, &fail);
	assert_non_null(again);
	changes_attach(&other, again);
	*from = *to = 0;
	if (rc == 0)
		store_map_next(other.changes->map, file->ino, 0, from, to);
	assert_true(rc < 0 || activity_log_note(&other) == (activity_id_of(SINCE + 1) | 3));
	changes_free(&other);
	return rc == 0;
}

static void after_a_crash_the_log_is_the_map(void **)
{
	uint64_t from, to;
	begin_era();
	struct path_op *op = write_at(5 * REGION);
	until_written();
	assert_true(starts_with(CORE_PAIRED, SINCE + 1, &from, &to));
	assert_true(from == 5 * REGION && to == 6 * REGION);
	assert_true(starts_with(CORE_OUTDATED, SINCE + 1, &from, &to));
	assert_false(starts_with(CORE_PAIRED, SINCE, &from, &to));
	assert_false(
	    starts_with(CORE_SOLO, SINCE + 1, &from, &to)); /* what it wrote alone is elsewhere */
	end(op);
}

static bool map_names(uint64_t start_at)
{
	uint64_t from, to;
	return store_map_next(path.changes->map, file->ino, start_at, &from, &to) &&
	       from == start_at;
}

/* The peer says: its log's id, and whether its map was made from the log. */
static void a_resync_adds_the_log_if_a_map_needs_it(void **)
{
	const uint64_t id = activity_id_of(SINCE + 1);
	begin_era();
	struct path_op *op = write_at(5 * REGION);
	until_written();
	assert_true(activity_log_note(&path) == (id | FRAME_ASKS_NAMED));
	activity_log_exchange(&path, id | FRAME_ASKS_NAMED);
	activity_log_exchange(&path, FRAME_ASKS_NAMED); /* an older release, or no log */
	assert_false(map_names(5 * REGION));
	activity_log_exchange(&path, id | FRAME_ASKS_NAMED | FRAME_FROM_LOG);
	assert_true(map_names(5 * REGION));
	assert_false(map_names(7 * REGION));
	activity_log_exchange(&path, (id + 4) | FRAME_ASKS_NAMED | FRAME_FROM_LOG);
	assert_true(map_names(7 * REGION));
	changes_begin(&path, SINCE + 2); /* with a host that keeps none */
	assert_true(activity_log_note(&path) == FRAME_ASKS_NAMED);
	store_map_take_log(path.changes->map);
	assert_true(activity_log_note(&path) == (FRAME_ASKS_NAMED | FRAME_FROM_LOG));
	activity_log_exchange(&path, 0);
	assert_true(map_names(7 * REGION));
	end(op);
}

#define PAIR_TEST(f) cmocka_unit_test_setup_teardown(f, setup_pair, teardown_pair)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    PAIR_TEST(a_write_waits_for_its_region),
	    PAIR_TEST(what_is_under_way_is_named_from_the_beginning),
	    PAIR_TEST(names_and_sizes_name_whole_files),
	    PAIR_TEST(the_target_names_before_it_writes),
	    PAIR_TEST(the_target_names_a_new_file_before_it_answers),
	    PAIR_TEST(a_checkpoint_of_the_source),
	    PAIR_TEST(an_interrupted_checkpoint_keeps_the_log),
	    PAIR_TEST(a_checkpoint_is_none_if_the_disk_has_failed),
	    PAIR_TEST(a_checkpoint_that_the_peer_refuses_ends_the_log),
	    PAIR_TEST(a_checkpoint_of_the_target),
	    PAIR_TEST(without_space_the_pair_goes_on),
	    PAIR_TEST(after_a_crash_the_log_is_the_map),
	    PAIR_TEST(a_resync_adds_the_log_if_a_map_needs_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
