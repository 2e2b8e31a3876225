// SPDX-License-Identifier: GPL-2.0-or-later
/* A repair keeps its place among the writes. tests/dp/sectors.sh has real bad sectors. */
#include "tests/unit/mirror/path/path_pair.h"

#include "mirror/path/heal/heal.h"

static struct store_inode *disk[2];
static int got; /* the first byte, or the error; 0: the read has not ended */

static void begin(const struct side *sick)
{
	struct stat st;
	fill(&a, "disk", 0, 1, 'o');
	start(false);
	STEPS_UNTIL(a.synced);
	a.path.policy = PATH_PAIR;
	for (int i = 0; i < 2; i++) {
		struct store *store = (i ? &b : &a)->path.store;
		assert_int_equal(store_lookup(store, store_root(store), "disk", &disk[i], &st), 0);
	}
	struct store_inode *bad = disk[sick == &b];
	int fd = open(name_of(sick, "disk"), O_WRONLY); /* reads fail, writes do not */
	assert_true(store_write_fd(bad) >= 0);
	int read_fd;
	if (store_direct_align(bad))
		read_fd = bad->direct_fd;
	else
		read_fd = store_data_fd(bad);
	assert_true(dup2(fd, read_fd) >= 0);
	close(fd);
	got = 0;
}

static int end(void **)
{
	a.on_frame = b.on_frame = NULL;
	store_unref(disk[0]);
	store_unref(disk[1]);
	end_streams();
	return unlink(name_of(&a, "disk")) | unlink(name_of(&b, "disk"));
}

static struct path_op *block_op(struct side *s)
{
	struct path_op *op = path_op_get(&s->path);
	op->inode = store_ref(disk[s == &b]);
	op->buf = pool_get(s->path.pool, false);
	op->length = PATH_BLOCK;
	return op;
}

static void was_read(struct path_op *op, int res)
{
	got = res < 0 ? res : op->payload[0];
	path_op_free(op);
}

static void write_at_once(struct path_op *op)
{
	fill(op->path == &a.path ? &a : &b, "disk", 0, 1, 'n');
	path_release_range(op);
	path_op_free(op);
}

static struct path_op *submit(struct side *s, void (*how)(struct path_op *op))
{
	struct path_op *op = block_op(s);
	op->start = how;
	path_wait_range(op, path_key(op->inode), 0, op->length);
	path_pump(&s->path);
	return op;
}

static void write_behind_the_question(struct frame_header *h)
{
	if (h->type == FRAME_FETCH)
		submit(&a, write_at_once);
}

static void a_newer_write_wins(void **)
{
	begin(&a);
	b.on_frame = write_behind_the_question;
	heal_read(block_op(&a), -EIO, was_read);
	STEPS_UNTIL(got);
	assert_int_equal(got, 'o');
	assert_int_equal(at(&a, "disk", 0), 'n');
}

static void takes_its_time(struct path_op *)
{
}

/* On the target: before its answer, or before its own repair. */
static void waits_for_an_earlier_write(struct side *sick)
{
	begin(sick);
	fill(&a, "disk", 0, 1, 'n');
	struct path_op *earlier = submit(&b, takes_its_time);
	heal_read(block_op(sick), -EIO, was_read);
	STEPS_UNTIL(got || b.path.pipeline->ranges.count == 2);
	int early = got;
	write_at_once(earlier);
	path_pump(&b.path);
	STEPS_UNTIL(got);
	assert_int_equal(early, 0);
	assert_int_equal(got, 'n');
}

static void the_answer_is_in_order(void **)
{
	waits_for_an_earlier_write(&a);
}

static void the_target_repairs_in_order(void **)
{
	waits_for_an_earlier_write(&b);
}

static void go_alone(struct frame_header *h)
{
	if (h->type == FRAME_BLOCK)
		a.path.policy = PATH_SOLO;
}

static void an_outdated_copy_is_not_believed(void **)
{
	begin(&a);
	fill(&a, "disk", 0, 1, 'n');
	a.on_frame = go_alone;
	heal_read(block_op(&a), -EIO, was_read);
	STEPS_UNTIL(a.path.policy == PATH_SOLO);
	end_streams();
	assert_int_equal(got, -EIO);
	assert_int_equal(at(&a, "disk", 0), 'n');
	assert_int_equal(a.path.disk_error, 0);
}

static void a_resync_lends_only_what_is_current(void **)
{
	static struct resync_source source;
	begin(&a);
	struct resync_source *before = a.path.resync->source;
	uint64_t ino = disk[0]->ino;
	a.path.resync->source = &source;
	a.path.phase = RESYNC_COPY;
	assert_false(resync_target_has(&a.path, disk[0], 0)); /* everything is compared */
	source.map = a.fileless.map = store_map_new(0, 1, 100);
	store_map_add_unsure(source.map, ino, GRAIN, 3 * GRAIN);
	assert_true(resync_target_has(&a.path, disk[0], GRAIN - PATH_BLOCK));
	assert_false(resync_target_has(&a.path, disk[0], GRAIN + PATH_BLOCK));
	a.fileless.since_crash = store_map_new(0, 0, 100);
	changes_differ(&a.path, disk[0], 2 * GRAIN, 1);
	assert_true(resync_target_has(&a.path, disk[0], GRAIN + PATH_BLOCK));
	assert_false(resync_target_has(&a.path, disk[0], 2 * GRAIN));
	store_map_add_unsure(source.map, ino, 0, STORE_MAP_TO_END); /* renamed */
	assert_false(resync_target_has(&a.path, disk[0], GRAIN));
	store_map_free(a.fileless.since_crash);
	store_map_free(source.map);
	a.fileless.map = a.fileless.since_crash = NULL;
	a.path.resync->source = before;
	a.path.phase = RESYNC_NONE;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_teardown(a_newer_write_wins, end),
	    cmocka_unit_test_teardown(the_answer_is_in_order, end),
	    cmocka_unit_test_teardown(the_target_repairs_in_order, end),
	    cmocka_unit_test_teardown(an_outdated_copy_is_not_believed, end),
	    cmocka_unit_test_teardown(a_resync_lends_only_what_is_current, end),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
