// SPDX-License-Identifier: GPL-2.0-or-later
/* The ring of what the guest was told ahead of the peer: pieces never overlap, whatever the order
 * they are given back in, and all of it can be used again. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "mirror/path/lag_ring.h"

#define SIZE 65536
#define PIECES 64

static struct lag_ring ring;

static int setup(void **)
{
	return lag_ring_open(&ring, SIZE);
}

static int teardown(void **)
{
	lag_ring_close(&ring);
	return ring.size != 0;
}

static void full_and_empty_again(void **)
{
	for (int round = 0; round < 3; round++) {
		void *a = lag_ring_take(&ring, SIZE / 2 - 16);
		void *b = lag_ring_take(&ring, SIZE / 2 - 16);
		assert_non_null(a);
		assert_non_null(b);
		assert_null(lag_ring_take(&ring, 1));
		lag_ring_give(&ring, b); /* behind a, which is the oldest */
		assert_null(lag_ring_take(&ring, 1));
		lag_ring_give(&ring, a);
		assert_int_equal(ring.used, 0);
		void *whole = lag_ring_take(&ring, SIZE - 16);
		assert_non_null(whole);
		lag_ring_give(&ring, whole);
	}
}

/* What doesn't fit before the end begins at the start, and the rest is free again in its turn. */
static void rest_is_passed_over(void **)
{
	void *a = lag_ring_take(&ring, SIZE / 2), *b = lag_ring_take(&ring, SIZE / 4);
	lag_ring_give(&ring, a);
	void *c = lag_ring_take(&ring, SIZE / 4 + 64);
	assert_ptr_equal(c, ring.mem + 16);
	assert_null(lag_ring_take(&ring, SIZE / 4));
	lag_ring_give(&ring, b);
	assert_non_null(b = lag_ring_take(&ring, SIZE / 2));
	lag_ring_give(&ring, c);
	lag_ring_give(&ring, b);
	assert_int_equal(ring.used, 0);
}

struct piece {
	uint8_t *mem, fill;
	size_t length;
};

static void check_and_give(struct piece *p)
{
	for (size_t i = 0; i < p->length; i++)
		assert_int_equal(p->mem[i], p->fill);
	lag_ring_give(&ring, p->mem);
	p->mem = NULL;
}

static void any_order(void **)
{
	struct piece piece[PIECES] = {};
	unsigned taken = 0, refused = 0;
	srand(7);
	for (unsigned i = 0; i < 200000; i++) {
		struct piece *p = &piece[rand() % PIECES];
		if (p->mem) {
			check_and_give(p);
			continue;
		}
		int roll = rand();
		bool is_small = rand() % 8;
		p->length = (size_t)(roll % (is_small ? 600 : 9000));
		p->fill = (uint8_t)i;
		p->mem = lag_ring_take(&ring, p->length);
		refused += !p->mem;
		taken += p->mem != NULL;
		if (p->mem) {
			assert_true(p->mem >= ring.mem &&
				    p->mem + p->length <= ring.mem + ring.size);
			memset(p->mem, p->fill, p->length);
		}
	}
	for (unsigned i = 0; i < PIECES; i++)
		if (piece[i].mem)
			check_and_give(&piece[i]);
	assert_int_equal(ring.used, 0);
	assert_true(taken > 10000 && refused > 100);
}

/* Memory that may be swapped out is none. Root may lock what it likes: the limit is for others. */
static void not_lockable(void **)
{
	const struct rlimit none = {};
	struct lag_ring other = {};
#ifdef __SANITIZE_ADDRESS__
	skip(); /* mlock() does nothing there */
#endif
	if (geteuid() == 0 && seteuid(65534) < 0)
		skip();
	struct rlimit was;
	getrlimit(RLIMIT_MEMLOCK, &was);
	const struct rlimit soft = {.rlim_cur = none.rlim_cur, .rlim_max = was.rlim_max};
	setrlimit(RLIMIT_MEMLOCK, &soft);
	assert_int_equal(lag_ring_open(&other, SIZE), -ENOMEM);
	assert_int_equal(other.size, 0);
	setrlimit(RLIMIT_MEMLOCK, &was);
	if (getuid() == 0)
		assert_int_equal(seteuid(0), 0);
}

int main(void)
{
#define RING(f) cmocka_unit_test_setup_teardown(f, setup, teardown)
	const struct CMUnitTest tests[] = {
	    RING(full_and_empty_again),
	    RING(rest_is_passed_over),
	    RING(any_order),
	    cmocka_unit_test(not_lockable),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
