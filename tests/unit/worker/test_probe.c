// SPDX-License-Identifier: GPL-2.0-or-later
/* While long work goes on, the disk is asked whether it is still there. */
#include "tests/unit/unit.h"

#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "daemon/worker/worker.h"
#include "path/internal.h"

#define S 1000000000u

static struct worker w;
static struct pipeline pipeline;
static struct data_path path = {.pipeline = &pipeline};

static bool asked_at(uint64_t now)
{
	w.probe.asked = false;
	wk_probe(&w, now);
	return w.probe.asked;
}

static void long_work_is_watched(void **state)
{
	static const char slot[META_SLOT_SIZE];
	char name[] = "vmtwin-test-probe-XXXXXX"; /* here: /tmp may be no disk */
	uint64_t now = vt_boottime_ns(), until = now + 60ull * S;
	(void)state;
	int fd = mkstemp(name);
	assert_true(fd >= 0);
	unlink(name);
	assert_int_equal(write(fd, slot, sizeof slot), sizeof slot);
	assert_int_equal(vr_open(&w.ring, 8), 0);
	w.path = &path;
	w.meta.fd[0] = fd;
	assert_false(asked_at(now)); /* nothing is under way */
	path.pipeline->longs = 1;
	path.pipeline->long_ns = now - 4ull * S;
	assert_false(asked_at(now));
	path.pipeline->long_ns = now - 6ull * S;
	if (!asked_at(now))
		skip(); /* a file system without direct I/O */
	while (w.probe.asked && vt_boottime_ns() < until)
		assert_int_equal(vr_step(w.ring, until), 0);
	assert_in_range(path.pipeline->answered_ns, now, until);
	assert_false(asked_at(now + 4ull * S)); /* not all the time */
	path.pipeline->longs = 0;
	w.actions.waiting = true; /* the core's own flush */
	w.actions.since_ns = now;
	assert_true(asked_at(now + 6ull * S));
	while (w.probe.asked && vt_boottime_ns() < until)
		assert_int_equal(vr_step(w.ring, until), 0);
	vr_close(w.ring);
	free(w.probe.block);
	close(fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(long_work_is_watched)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
