// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A resync that is interrupted, between two data paths with the files of their maps. Grain 1
 * of the image is made to differ behind their backs: it says whether all is compared again.
 */
#include "tests/unit/mirror/path/path_pair.h"

#include <sys/statvfs.h>

#define GRAINS 512u
#define LAST (GRAINS - 1)

static char top[] = "/tmp/vmtwin-stages-XXXXXX";
static uint64_t base;
static bool full;

/* ---- the workers' lives ---- */

/* False: it has no map that counts. */
static bool worker_starts(struct side *s)
{
	const struct core_durable durable = {.map_base = base,
					     .standing = s == &a ? CORE_SOLO : CORE_SYNCING};
	struct changes *changes;
	struct vt_fail fail = {};
	char meta[64];
	snprintf(meta, sizeof meta, "%s/%c", top, s == &a ? 'a' : 'b');
	mkdir(meta, 0700);
	int rc = changes_open(&changes, meta, s->home, &durable, &fail);
	changes_attach(&s->path, changes);
	return rc == 0;
}

/* Its files stay as they are when the round that is under way has ended. */
static void crashes(struct side *s)
{
	s->path.connected = false;
	STEPS_UNTIL(!changes_writing(&s->path));
	changes_free(&s->path);
}

static void lose_link(void)
{
	break_link();
	STEPS_UNTIL(!changes_writing(&a.path) && !changes_writing(&b.path));
}

static void stops(struct side *s)
{
	lose_link();
	changes_close(&s->path, true);
}

static void is_done(void *ctx)
{
	*(bool *)ctx = true;
}

/* As if very much were under way. */
static void hold(bool held)
{
	const uint64_t much = 1ull << 40;
	a.path.resync->source->bytes = a.path.resync->source->bytes % much + (held ? much : 0);
}

/* Stages come when the test says so, and the copying waits for it too. */
static void resync_begins(bool by_map)
{
	bool here = false, there = false;
	changes_rebase(&b.path, base, base + 1, false, is_done, &there);
	changes_rebase(&a.path, base, base + 1, true, is_done, &here);
	base++;
	STEPS_UNTIL(here && there);
	start(by_map);
	STEPS_UNTIL(a.path.resync->source);
	a.path.resync->source->stage.due_ns = UINT64_MAX;
	hold(true);
	STEPS_UNTIL(a.path.phase == RESYNC_COPY);
}

static void copy_some(void)
{
	hold(false);
	resync_step(&a.path);
	hold(true);
}

static void copy_until(uint64_t grains)
{
	while (a.path.resync->done_bytes < grains * GRAIN) {
		copy_some();
		STEPS_UNTIL(a.path.resync->source->batches == 0);
	}
}

static void stage_until(enum stage_step step_of_it)
{
	struct stage *stage = &a.path.resync->source->stage;
	stage->due_ns = 1;
	stage_step(&a.path);
	assert_int_equal(stage->step, STAGE_MARKS);
	STEPS_UNTIL(stage->step == step_of_it);
	stage->due_ns = UINT64_MAX;
}

static void stage(void)
{
	stage_until(STAGE_NONE);
}

static int begin(void **)
{
	base += 10; /* no map of before counts */
	unlink(name_of(&b, "disk"));
	fill(&a, "disk", 0, GRAINS, 'd');
	worker_starts(&a);
	worker_starts(&b);
	return 0;
}

static int end(void **)
{
	lose_link();
	changes_free(&a.path);
	changes_free(&b.path);
	unlink(name_of(&a, "other"));
	return 0;
}

/* Two stages, because the target remembers what it got before the last one. */
static void half_done(void)
{
	resync_begins(false);
	copy_until(GRAINS / 4);
	assert_int_equal(at(&b, "disk", LAST), 0);
	stage();
	stage();
	fill(&b, "disk", 1, 1, '!');
}

static void ends(bool goes_on)
{
	resync_begins(true);
	hold(false);
	STEPS_UNTIL(a.synced);
	assert_int_equal(at(&b, "disk", 1), goes_on ? '!' : 'd');
	assert_int_equal(at(&b, "disk", LAST), 'd');
}

static void crash_and_start(struct side *s)
{
	crashes(s);
	lose_link();
	assert_true(worker_starts(s));
}

static struct store_inode *inode_of(const char *file)
{
	struct stat st;
	assert_int_equal(stat(name_of(&a, file), &st), 0);
	return store_by_ino(a.path.store, st.st_ino);
}

/* ---- who is interrupted ---- */

static void link_is_lost(void **)
{
	half_done();
	lose_link();
	ends(true);
	assert_true(a.path.resync->total_bytes <= GRAINS / 4 * 3 * GRAIN);
}

static void source_crashes(void **)
{
	half_done();
	crash_and_start(&a);
	ends(true);
	assert_true(a.path.resync->total_bytes <= GRAINS / 4 * 3 * GRAIN);
}

static void target_crashes(void **)
{
	half_done();
	crash_and_start(&b);
	ends(true);
	assert_true(a.path.resync->total_bytes <= GRAINS / 4 * 3 * GRAIN);
}

/* Each resync gives the target's map a new file. */
static void target_crashes_again(void **)
{
	half_done();
	crash_and_start(&b);
	resync_begins(true);
	stage();
	crash_and_start(&b);
	ends(true);
}

static void one_after_the_other(void **)
{
	half_done();
	crashes(&b);
	lose_link();
	crash_and_start(&a);
	assert_true(worker_starts(&b));
	ends(true);
}

static void both_at_once(void **)
{
	half_done();
	crashes(&a);
	crash_and_start(&b);
	assert_true(worker_starts(&a));
	lose_link(); /* a stream that ends says nothing of the one before */
	crash_and_start(&a);
	ends(false);
}

static void target_crashes_before_a_stage(void **)
{
	resync_begins(false);
	copy_until(1);
	crashes(&b);
	lose_link();
	assert_false(worker_starts(&b));
}

static void at_each_step(void **state)
{
	for (int step_of_it = STAGE_MARKS; step_of_it <= STAGE_RECORDS; step_of_it++)
		for (int who = 0; who < 2; who++) {
			half_done();
			stage_until(step_of_it);
			crash_and_start(who ? &b : &a);
			ends(true);
			end(state);
			begin(state);
		}
}

/* The disk gets its time, and the stage gets no turn meanwhile. */
static void settles(void)
{
	UNTIL(&pair, !changes_writing(&a.path) && !a.path.resync->source->stage.flushes, LIMIT_MS);
}

static void gets_to(enum stage_step step_of_it)
{
	stage_step(&a.path);
	assert_int_equal(a.path.resync->source->stage.step, step_of_it);
}

static void each_step_is_durable_before_the_next(void **)
{
	half_done();
	struct stage *stage = &a.path.resync->source->stage;
	settles();
	stage->due_ns = 1;
	gets_to(STAGE_MARKS);
	settles();
	stage->flushes = true; /* the data takes longer than the map */
	gets_to(STAGE_MARKS);
	stage->flushes = false;
	gets_to(STAGE_OFFERS);
	gets_to(STAGE_OFFERS); /* the new id is not in the file yet */
	settles();
	gets_to(STAGE_ASKS);
	STEPS_UNTIL(stage->step == STAGE_NONE);
}

/* ---- older copies of a disk ---- */

/* As a guest's write arrives. The source's map is left out: its disk will not know of it. */
static void sent_unnamed(uint64_t grain)
{
	struct path_op *op =
	    batch_new(&a.path, inode_of("disk"), grain * GRAIN, GRAIN, path_op_free);
	fill(&a, "disk", grain, 1, 'w');
	batch_of(op)->need = 1;
	batch_copy(op);
	STEPS_UNTIL(a.path.pipeline->ops_used == 0);
	assert_int_equal(at(&b, "disk", grain), 'w');
	fill(&a, "disk", grain, 1, 'd');
}

static void target_names_what_it_got(void **)
{
	half_done();
	sent_unnamed(107);
	stage();
	sent_unnamed(9);
	crashes(&a);
	stops(&b);
	assert_true(worker_starts(&a) && worker_starts(&b));
	ends(true);
	assert_int_equal(at(&b, "disk", 107), 'd');
	assert_int_equal(at(&b, "disk", 9), 'd');
}

static void target_is_of_an_earlier_stage(void **)
{
	half_done();
	struct core_stage_note earlier = store_map_stage(b.path.changes->map);
	stage();
	lose_link();
	store_map_set_stage(b.path.changes->map, earlier);
	ends(false);
}

/* ---- what is not done at a stage ---- */

static void batches_under_way(void **)
{
	resync_begins(false);
	copy_some();
	stage();
	crash_and_start(&b);
	fill(&b, "disk", 1, 1, '!');
	ends(false);
}

static void writes_under_way(void **)
{
	half_done();
	struct path_op write = {.path = &a.path,
				.frame = FRAME_WRITE,
				.inode = inode_of("disk"),
				.offset = 107 * GRAIN,
				.length = 1,
				.life = {.guest = GUEST_WAITING, .local = LOCAL_RUNNING},
				.marked = changes_turn(&a.path)};
	a.path.oldest_op = &write;
	stage();
	a.path.oldest_op = NULL;
	fill(&a, "disk", 107, 1, 'w');
	crash_and_start(&a);
	ends(true);
	assert_int_equal(at(&b, "disk", 107), 'w');
}

static void waiting_repairs(void **)
{
	half_done();
	repair_range(&a.path, inode_of("disk"), 107 * GRAIN, 1);
	ring_timer_cancel(a.path.ring, &a.path.resync->repairs.timer);
	stage();
	fill(&a, "disk", 107, 1, 'w');
	crash_and_start(&b);
	ends(true);
	assert_int_equal(at(&b, "disk", 107), 'w');
}

/* Instead of the C library's. */
int fstatvfs([[maybe_unused]] int fd, struct statvfs *fs)
{
	*fs = (struct statvfs){.f_frsize = 4096,
			       .f_blocks = 1u << 30,
			       .f_bavail = full ? 0 : 1u << 29};
	return 0;
}

static void target_has_no_space_for_its_map(void **)
{
	resync_begins(false);
	copy_until(1);
	full = true;
	stage();
	full = false;
	assert_false(a.path.broken);
	assert_int_equal(store_map_stage(a.path.changes->map).id,
			 store_map_stage(b.path.changes->map).id);
	assert_int_equal(store_map_stage(b.path.changes->map).id, 0);
}

/* Only the map knows of it. */
static void no_stage_after_a_write_that_was_given_up(void **)
{
	resync_begins(false);
	a.path.resumable = false;
	a.path.resync->source->stage.due_ns = 1;
	stage_step(&a.path);
	assert_int_equal(a.path.resync->source->stage.step, STAGE_NONE);
}

static void repair_runs(int more)
{
	a.path.resync->repairs.running += (uint32_t)more;
	a.path.repairs_due += (uint32_t)more;
}

/* A preallocated file was compared, which leaves holes. Its space comes at the very end. */
static void space_is_still_due(void **)
{
	const uint64_t size = 32 * GRAIN;
	struct stat st;
	int fd = open(name_of(&a, "other"), O_WRONLY | O_CREAT, 0600);
	assert_int_equal(fallocate(fd, 0, 0, (off_t)size), 0);
	close(fd);
	resync_begins(false);
	repair_runs(1); /* it does not end */
	hold(false);
	STEPS_UNTIL(a.path.resync->source->at == a.path.resync->source->files_len &&
		    a.path.resync->source->batches == 0);
	repair_runs(-1);
	a.path.resync->source->stage.due_ns = 1;
	stage_step(&a.path);
	repair_runs(1);
	STEPS_UNTIL(a.path.resync->source->stage.step == STAGE_NONE);
	repair_runs(-1);
	crash_and_start(&b);
	assert_int_equal(stat(name_of(&b, "other"), &st), 0);
	assert_true((uint64_t)st.st_size == size && (uint64_t)st.st_blocks * 512 < size);
	ends(false);
	assert_int_equal(stat(name_of(&b, "other"), &st), 0);
	assert_true((uint64_t)st.st_blocks * 512 >= size);
}

/* More than is named again at once: nothing is forgotten. */
static void too_much_is_left(void **)
{
	const uint64_t spots = 70000;
	fill(&a, "other", 2 * spots, 1, 'o');
	resync_begins(false);
	hold(false);
	STEPS_UNTIL(a.synced);
	uint64_t ino = inode_of("other")->ino;
	lose_link();
	changes_begin(&a.path, base);
	changes_begin(&b.path, base);
	for (uint64_t i = 1; i <= spots; i++)
		store_map_add(a.path.changes->map, ino, 2 * i * GRAIN, 2 * i * GRAIN + 1);
	resync_begins(true);
	stage();
	assert_true(store_map_next(a.path.changes->map, ino, 2 * spots * GRAIN, &ino, &ino));
}

static int make_top(void **state)
{
	if (!mkdtemp(top))
		return -1;
	return setup(state);
}

static int remove_top(void **state)
{
	char command[64];
	snprintf(command, sizeof command, "rm -r %s", top);
	return teardown(state) || system(command);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)
	const struct CMUnitTest tests[] = {
	    TEST(link_is_lost),
	    TEST(source_crashes),
	    TEST(target_crashes),
	    TEST(target_crashes_again),
	    TEST(one_after_the_other),
	    TEST(both_at_once),
	    TEST(target_crashes_before_a_stage),
	    TEST(at_each_step),
	    TEST(each_step_is_durable_before_the_next),
	    TEST(target_names_what_it_got),
	    TEST(target_is_of_an_earlier_stage),
	    TEST(batches_under_way),
	    TEST(writes_under_way),
	    TEST(waiting_repairs),
	    TEST(target_has_no_space_for_its_map),
	    TEST(no_stage_after_a_write_that_was_given_up),
	    TEST(space_is_still_due),
	    TEST(too_much_is_left),
	};
	return cmocka_run_group_tests(tests, make_top, remove_top);
}
