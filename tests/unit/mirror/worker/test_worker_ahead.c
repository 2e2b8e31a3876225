// SPDX-License-Identifier: GPL-2.0-or-later
/* Mode async: what the worker allows its data path, and what it says of a lag. Core and data path
 * are played. */
#include "tests/unit/unit.h"

#include <stdio.h>
#include <string.h>

#include "protocol/core/eralog.h"
#include "mirror/worker/worker.h"
#include "mirror/path/ahead.h"

static struct worker w;
static struct path_ahead lag;
static size_t limit_bytes;
static uint64_t limit_ns, until_ns;
static bool set;
static enum core_reason said;

void path_limit_ahead(struct data_path *, size_t bytes, uint64_t ns)
{
	limit_bytes = bytes;
	limit_ns = ns;
}

void path_set_ahead(struct data_path *, enum vt_mode mode)
{
	set = core_lags(mode);
}

void path_trust_ahead(struct data_path *, uint64_t until)
{
	until_ns = until;
}

void path_get_lag(const struct data_path *, struct path_ahead *out)
{
	*out = lag;
}

void worker_reason_text(const struct worker *, enum core_reason reason, char *out, size_t cap)
{
	said = reason;
	snprintf(out, cap, "a reason");
}

/* In mode async, host1 writes; we are the one of this slot. */
static void pair(unsigned slot)
{
	memset(&w, 0, sizeof w);
	lag = (struct path_ahead){};
	said = CORE_REASON_NONE;
	w.conf = (struct vt_unitconf){.mode = VT_ASYNC,
				      .lag_max_mib = 16,
				      .lag_max_s = 5,
				      .lease_ms = 30000};
	strcpy(w.who.peer_name, slot == 0 ? "host2" : "host1");
	w.core.config.slot = slot;
	w.core.config.mode = w.core.pair_mode = VT_ASYNC;
	w.core.role = slot == 0 ? CORE_PRIMARY : CORE_SECONDARY;
	w.core.d.standing = CORE_PAIRED;
	memset(w.core.d.boot_id + 8, CORE_BOOT_AHEAD, 8);
	assert_true(core_eralog_append(&w.core.d.log, 7, 0, 3, CORE_ERA_CONFIRMED));
}

static void expect_status(enum vt_mode used, const char *text)
{
	char words[400];
	worker_describe_mode(&w, used, words, sizeof words);
	assert_string_equal(words, text);
}

static void expect_explained(const char *text)
{
	char words[400];
	worker_describe_lag(&w, words, sizeof words);
	if (!(text ? strstr(words, text) != NULL : !words[0]))
		fail_msg("it says: %s", words);
}

/* A promise of the other host comes behind all that is on its way, and must come in time. */
static void half_a_lease_is_the_most(void **)
{
	pair(0);
	worker_set_ahead(&w, VT_ASYNC);
	assert_true(set);
	assert_int_equal(limit_bytes, 16 << 20);
	assert_int_equal(limit_ns, 5000 * VT_NS_PER_MS);
	w.conf.lag_max_s = 20;
	worker_set_ahead(&w, VT_ASYNC);
	assert_int_equal(limit_ns, 15000 * VT_NS_PER_MS);
	w.conf.lease_ms = 10000;
	worker_set_ahead(&w, VT_SYNC);
	assert_false(set);
	assert_int_equal(limit_ns, 5000 * VT_NS_PER_MS);
	expect_explained("At most 16 MiB and 5 s");
}

static void as_long_as_the_core_says(void **)
{
	pair(0);
	w.core.lease_end_ns = 7;
	w.core.certain = true;
	w.core.pair_mode = VT_SYNC;
	worker_trust_ahead(&w);
	assert_int_equal(until_ns, 0);
	w.core.pair_mode = VT_ASYNC;
	worker_trust_ahead(&w);
	assert_int_equal(until_ns, 7);
	assert_false(worker_is_ahead(&w));
	lag.writes = 1;
	assert_true(worker_is_ahead(&w));
}

static void only_a_stricter_mode_is_explained(void **)
{
	pair(0);
	expect_status(VT_ASYNC, "");
	expect_status(VT_SEMI, "a reason");
	assert_int_equal(said, CORE_REASON_MODE_NOT_ASYNC);
	w.conf.mode = VT_SEMI;
	expect_status(VT_SYNC, "a reason");
	assert_int_equal(said, CORE_REASON_MODE_STRICTER);
	expect_status(VT_ASYNC, ""); /* it is being left: nobody has to do anything */
}

static void lag_counts_from_a_second_on(void **)
{
	struct worker_lag shown;
	pair(0);
	lag = (struct path_ahead){.writes = 9, .bytes = 3 << 20, .ns = 999 * VT_NS_PER_MS};
	worker_lag(&w, &shown);
	assert_int_equal(shown.s + shown.bytes, 0);
	lag.ns = 2500 * VT_NS_PER_MS;
	worker_lag(&w, &shown);
	assert_int_equal(shown.s, 2);
	assert_int_equal(shown.bytes, 3 << 20);
	expect_explained("9 operations, 3.0 MiB, are acknowledged and not confirmed by "
			 "host2, the oldest for 2500 ms");
}

static void before_and_after_a_failover(void **)
{
	pair(1);
	expect_status(VT_ASYNC, "");
	expect_explained("if this host continues without host1, the last writes of host1 may be "
			 "missing here: at most 16 MiB, from 5 s");
	assert_true(core_eralog_append(&w.core.d.log, 8, 1, 2, CORE_ERA_TAIL));
	w.core.d.standing = CORE_SOLO;
	expect_status(VT_ASYNC, "the last writes of host1 may be missing here (mode async): at "
				"most 16 MiB, from 5 s");
	expect_explained("the last writes of host1 may be missing here");
	pair(1);
	assert_true(core_eralog_append(&w.core.d.log, 8, 1, 2, 0)); /* it left in order */
	w.core.d.standing = CORE_SOLO;
	expect_status(VT_ASYNC, "");
	expect_explained(NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(half_a_lease_is_the_most),
	    cmocka_unit_test(as_long_as_the_core_says),
	    cmocka_unit_test(only_a_stricter_mode_is_explained),
	    cmocka_unit_test(lag_counts_from_a_second_on),
	    cmocka_unit_test(before_and_after_a_failover),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
