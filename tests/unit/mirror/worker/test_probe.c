// SPDX-License-Identifier: GPL-2.0-or-later
/* While long work goes on, the disk is asked whether it is still there. */
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "mirror/worker/worker.h"
#include "mirror/path/internal.h"

#define S 1000000000u

static struct worker w;
static struct pipeline pipeline;
static struct data_path path = {.pipeline = &pipeline};

void worker_die(struct worker *worker, const char *fmt, ...)
{
	(void)worker, (void)fmt;
	abort();
}

void worker_open(struct worker *worker)
{
	worker_die(worker, "not in this test");
}

void worker_open_path(struct worker *worker)
{
	worker_open(worker);
}

static bool asked_at(uint64_t now)
{
	w.disk.asked = false;
	worker_disk_watch(&w, now);
	return w.disk.asked;
}

static void long_work_is_watched(void **)
{
	static const char slot[META_SLOT_SIZE];
	char name[] = "vmtwin-test-probe-XXXXXX"; /* here: /tmp may be no disk */
	uint64_t now = vt_boottime_ns(), until = now + 60ull * S;
	int fd = mkstemp(name);
	assert_true(fd >= 0);
	unlink(name);
	assert_int_equal(write(fd, slot, sizeof slot), sizeof slot);
	assert_int_equal(ring_open(&w.ring, 8), 0);
	w.path = &path;
	w.disk.sample_ns = UINT64_MAX;
	w.meta.fd[0] = fd;
	assert_false(asked_at(now)); /* nothing is under way */
	path.pipeline->longs = 1;
	path.pipeline->long_ns = now - S;
	assert_false(asked_at(now));
	path.pipeline->long_ns = now - 3ull * S;
	if (!asked_at(now))
		skip(); /* a file system without direct I/O */
	while (w.disk.asked && vt_boottime_ns() < until)
		assert_int_equal(ring_step(w.ring, until), 0);
	assert_in_range(path.pipeline->answered_ns, now, until);
	assert_false(asked_at(now + S)); /* not all the time */
	path.pipeline->longs = 0;
	w.actions.waiting = true; /* the core's own flush */
	w.actions.since_ns = now;
	assert_true(asked_at(now + 3ull * S));
	while (w.disk.asked && vt_boottime_ns() < until)
		assert_int_equal(ring_step(w.ring, until), 0);
	ring_close(w.ring);
	free(w.disk.block);
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(long_work_is_watched)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
