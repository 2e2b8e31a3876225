// SPDX-License-Identifier: GPL-2.0-or-later
/* What differs is sent as it was read when it was compared, unless a guest has written there
 * meanwhile. */
#include "tests/unit/mirror/path/path_pair.h"

#define MUCH 100u		      /* grains, fewer than PATH_EARLY_MAX */
#define LATE (17 * PATH_BATCH_GRAINS) /* not compared at once: there are enough before it */

static uint8_t written[PATH_GRAIN];
static struct path_op *slow;
static bool done;
static unsigned answered;

/* Instead of libfuse's. */
int fuse_reply_err([[maybe_unused]] fuse_req_t req, int err)
{
	assert_int_equal(err, 0);
	answered++;
	return 0;
}

/* The guest writes w to a grain of the disk. */
static void begins(struct path_op *op)
{
	op->payload = written;
	stream_emit(op);
	op->payload = NULL;
	slow = op;
}

static void guest_writes(uint64_t grain)
{
	struct path_op *op = path_op_get(&a.path);
	struct stat st;
	memset(written, 'w', sizeof written);
	assert_int_equal(store_lookup(a.path.store, store_root(a.path.store), "disk", &op->inode,
				      &st),
			 0);
	op->offset = grain * GRAIN;
	op->length = GRAIN;
	op->frame = FRAME_WRITE;
	op->start = begins;
	path_guest_submit(op);
}

static void write_ends(void)
{
	fill(&a, "disk", slow->offset / GRAIN, 1, 'w');
	path_local_done(slow, GRAIN);
	slow = NULL;
}

static int begin(void **)
{
	fill(&a, "disk", 0, 4, 'd');
	done = false;
	answered = 0;
	return 0;
}

/* A limit whose account is so far ahead that the clock plays no part: a microsecond a byte. */
#define FAR_NS (UINT64_MAX / 2)

static void limit_begins(void)
{
	a.path.resync->pace = (struct pace){.mbps = 8, .until_ns = FAR_NS};
}

/* The bytes that it has counted. */
static uint64_t limit_ends(void)
{
	uint64_t bytes = (a.path.resync->pace.until_ns - FAR_NS) / 1000;
	resync_limit(&a.path, 0);
	return bytes;
}

/* Between the reading and the answer of the target. */
static void change_unseen(struct frame_header *h)
{
	if (h->type != FRAME_HASH || done)
		return;
	done = true;
	limit_begins();
	fill(&a, "disk", 0, 1, 'x');
}

static void is_read_once(void **)
{
	b.on_frame = change_unseen;
	resync(false);
	assert_true(done);
	assert_int_equal(limit_ends(), 0);
	assert_int_equal(at(&b, "disk", 0),
			 'd'); /* what no guest does: so the file was not read again */
	assert_int_equal(at(&b, "disk", 3), 'd');
}

static void write_meanwhile(struct frame_header *h)
{
	if (h->type != FRAME_HASH || done)
		return;
	done = true;
	limit_begins();
	guest_writes(1);
	write_ends();
	assert_int_equal(answered, 1); /* it does not wait for the copies, this host is alone */
}

static void guest_writes_meanwhile(void **)
{
	fill(&b, "disk", 0, 4, 'o');
	b.on_frame = write_meanwhile;
	resync(false);
	assert_true(done);
	assert_int_equal(limit_ends(), 4 * GRAIN); /* it was read again */
	assert_int_equal(at(&b, "disk", 1), 'w');
	assert_int_equal(at(&b, "disk", 2), 'd');
}

static void write_much(struct frame_header *h)
{
	if (h->type != FRAME_HASH || done)
		return;
	done = true;
	for (unsigned i = 0; i < MUCH; i++) {
		guest_writes(i);
		write_ends();
	}
	assert_in_range(answered, 1, MUCH - 1);
}

/* A guest that writes faster than the link carries leaves room there for the copies. */
static void fast_guest_waits(void **)
{
	b.on_frame = write_much;
	resync(false);
	assert_true(done);
	STEPS_UNTIL(answered == MUCH);
	assert_int_equal(at(&b, "disk", MUCH - 1), 'w');
}

static void write_slowly(struct frame_header *h)
{
	if (h->type != FRAME_HASH)
		return;
	uint64_t end = h->offset + h->length / PATH_HASH_SIZE * GRAIN;
	if (!done)
		guest_writes(LATE);
	else if (slow && h->offset <= LATE * GRAIN && end > LATE * GRAIN)
		write_ends();
	done = true;
}

/* What is compared was read before the write was done. */
static void guest_was_writing(void **)
{
	fill(&a, "disk", 0, LATE + 1, 'd');
	b.on_frame = write_slowly;
	resync(false);
	assert_true(done);
	assert_null(slow);
	assert_int_equal(at(&b, "disk", LATE), 'w');
	assert_int_equal(at(&b, "disk", 0), 'd');
}

static void write_at_the_end(struct frame_header *h)
{
	if (h->type != FRAME_FLUSH || done)
		return;
	done = true;
	guest_writes(2);
	write_ends();
	assert_int_equal(answered, 0);
}

/* The next thing is the pair, in which both hosts have all that was answered. */
static void last_writes_wait(void **)
{
	b.on_frame = write_at_the_end;
	resync(false);
	assert_true(done);
	STEPS_UNTIL(answered == 1);
	assert_int_equal(at(&b, "disk", 2), 'w');
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup(f, begin)
	const struct CMUnitTest tests[] = {
	    TEST(is_read_once),	     TEST(guest_writes_meanwhile), TEST(fast_guest_waits),
	    TEST(guest_was_writing), TEST(last_writes_wait),
	};
	return cmocka_run_group_tests(tests, setup, teardown);
}
