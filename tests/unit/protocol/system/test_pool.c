// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include <sys/mman.h>

#include "protocol/system/pool.h"

static int wakes;

static void on_wake(void *)
{
	wakes++;
}

static void wake_and_take(void *ctx)
{
	struct pool_buf **out = ctx;
	wakes++;
	*out = pool_get((*out)->pool, false);
}

static void bounded_with_reserve(void **)
{
	struct pool_buf *bufs[16];
	struct pool *pool = pool_create(16);
	assert_non_null(pool);
	for (int i = 0; i < 14; i++) {
		bufs[i] = pool_get(pool, false);
		assert_non_null(bufs[i]);
		assert_ptr_equal(bufs[i]->data, bufs[i]->mem);
		assert_int_equal((uintptr_t)bufs[i]->mem % 4096, 0);
		bufs[i]->mem[0] = bufs[i]->mem[POOL_SIZE - 1] = (uint8_t)i;
	}
	assert_null(pool_get(pool, false));
	bufs[14] = pool_get(pool, true);
	bufs[15] = pool_get(pool, true);
	assert_non_null(bufs[15]);
	assert_null(pool_get(pool, true));
	assert_int_equal(pool_free_count(pool), 0);
	for (int i = 0; i < 14; i++) /* nobody shares memory */
		assert_int_equal(bufs[i]->mem[0] + bufs[i]->mem[POOL_SIZE - 1], 2 * i);
	for (int i = 0; i < 16; i++)
		pool_put(bufs[i]);
	assert_int_equal(pool_free_count(pool), 16);
	pool_destroy(pool);
}

static void references(void **)
{
	struct pool *pool = pool_create(1);
	struct pool_buf *buf = pool_get(pool, false);
	assert_ptr_equal(pool_ref(buf), buf);
	buf->data = buf->mem + 80;
	pool_put(buf);
	assert_null(pool_get(pool, true));
	pool_put(buf);
	buf = pool_get(pool, false);
	assert_ptr_equal(buf->data, buf->mem); /* a new owner starts afresh */
	pool_put(buf);
	pool_put(NULL);
	pool_destroy(pool);
}

static void wakes_once(void **)
{
	struct pool_buf *bufs[24];
	struct pool *pool = pool_create(24);
	for (int i = 0; i < 24; i++)
		bufs[i] = pool_get(pool, true);
	wakes = 0;
	pool_wait(pool, on_wake, NULL);
	pool_wait(pool, on_wake, NULL);
	pool_put(bufs[0]); /* for who is urgent */
	assert_int_equal(wakes, 1);
	pool_put(bufs[1]);
	assert_int_equal(wakes, 1);
	pool_wait(pool, on_wake, NULL);
	pool_put(bufs[2]); /* into the reserve of three: of no use to who waits */
	assert_int_equal(wakes, 1);
	pool_put(bufs[3]);
	assert_int_equal(wakes, 2);
	pool_wait(pool, on_wake, NULL);
	pool_unwait(pool, on_wake, NULL);
	for (int i = 4; i < 24; i++)
		pool_put(bufs[i]);
	assert_int_equal(wakes, 2);
	pool_destroy(pool);
}

static void waker_may_take(void **)
{
	struct pool *pool = pool_create(1);
	struct pool_buf *buf = pool_get(pool, false), *a = buf, *b = buf;
	wakes = 0;
	pool_wait(pool, wake_and_take, &a);
	pool_wait(pool, wake_and_take, &b);
	pool_put(buf);
	assert_int_equal(wakes, 2);
	assert_non_null(a);
	assert_null(b);
	pool_put(a);
	pool_destroy(pool);
}

static unsigned resident_mib(const struct pool_buf *first, unsigned count)
{
	static unsigned char in[256 * POOL_SIZE / 4096];
	unsigned pages = 0;
	assert_int_equal(mincore(first->mem, (size_t)count * POOL_SIZE, in), 0);
	for (unsigned i = 0; i < count * (POOL_SIZE / 4096); i++)
		pages += in[i] & 1;
	return pages / 256;
}

/* What many large requests took is given back after them; a few buffers stay warm. */
static void memory_after_a_burst(void **)
{
	struct pool_buf *bufs[200];
	struct pool *pool = pool_create(256);
	const unsigned depths[] = {POOL_WARM, 200, 10};
	struct pool_buf *first = pool_get(pool, false); /* lies first in memory */
	pool_put(first);
	for (int i = 0; i < 3; i++) {
		unsigned depth = depths[i];
		for (unsigned at = 0; at < depth; at++) {
			bufs[at] = pool_get(pool, false);
			memset(bufs[at]->mem, 1 + i, POOL_SIZE);
		}
		assert_true(resident_mib(first, 256) >= depth);
		for (unsigned at = depth; at-- > 1;)
			pool_put(bufs[at]);
		assert_true(resident_mib(first, 256) >= depth);
		assert_int_equal(bufs[0]->mem[POOL_SIZE - 1], 1 + i); /* somebody still uses it */
		pool_put(bufs[0]);
		if (depth > POOL_WARM)
			assert_int_equal(resident_mib(first, 256), 0);
		else
			assert_true(resident_mib(first, 256) >= depth);
	}
	pool_destroy(pool);
}

/* Few large requests among many small ones, which end in any order. */
static void large_ones_are_used_again(void **)
{
	struct pool_buf *bufs[100] = {};
	struct pool *pool = pool_create(256);
	struct pool_buf *first = pool_get_for(pool, 1, false); /* never all are free */
	for (unsigned i = 0; i < 1000; i++) {
		unsigned large = i % 4, small = 4 + i % 96;
		pool_put(bufs[large]);
		pool_put(bufs[small]);
		bufs[large] = pool_get(pool, false);
		bufs[small] = pool_get_for(pool, 4096, false);
		memset(bufs[large]->mem, 1, POOL_SIZE);
		memset(bufs[small]->mem, 1, 4096);
	}
	assert_int_equal(resident_mib(first, 256), 4);
	pool_destroy(pool);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(bounded_with_reserve), cmocka_unit_test(references),
	    cmocka_unit_test(wakes_once),	    cmocka_unit_test(waker_may_take),
	    cmocka_unit_test(memory_after_a_burst), cmocka_unit_test(large_ones_are_used_again),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
