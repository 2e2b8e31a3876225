// SPDX-License-Identifier: GPL-2.0-or-later
/* Who waits for whom (S3): the conflict table against the plain rule, by hand and at random. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>

#include "mirror/path/ranges.h"

#define OPS 64

struct op {
	struct range_node node;
	uint64_t file, start, length;
	bool in, ready;
};

static struct op ops[OPS];
static struct range_table table;

static void on_ready(void *, struct range_node *n)
{
	struct op *op = (struct op *)((char *)n - offsetof(struct op, node));
	assert_true(op->in && !op->ready);
	op->ready = true;
}

static void add(int i, uint64_t file, uint64_t start, uint64_t length)
{
	struct op *op = &ops[i];
	*op = (struct op){.file = file, .start = start, .length = length, .in = true};
	int rc;
	if (file)
		rc = range_add(&table, &op->node, file, start, length);
	else
		rc = range_add_all(&table, &op->node);
	assert_true(rc >= 0);
	op->ready = rc == 0;
}

static void end(int i)
{
	ops[i].in = false;
	range_remove(&table, &ops[i].node, on_ready, NULL);
}

static int setup(void **)
{
	memset(ops, 0, sizeof ops);
	return range_init(&table, OPS);
}

static int teardown(void **)
{
	range_free(&table);
	return 0;
}

static void others_run_side_by_side(void **)
{
	add(0, 1, 0, 4096);
	add(1, 1, 4096, 4096);
	add(2, 2, 0, 4096);
	assert_true(ops[0].ready && ops[1].ready && ops[2].ready);
}

static void same_page_waits(void **)
{
	add(0, 1, 0, 512);
	add(1, 1, 512, 512); /* another sector, the same page */
	assert_false(ops[1].ready);
	end(0);
	assert_true(ops[1].ready);
}

static void queued_ones_count(void **)
{
	add(0, 1, 0, 4096);
	add(1, 1, 0, 8192);
	add(2, 1, 4096, 4096); /* overlaps only the one that waits */
	assert_false(ops[2].ready);
	end(0);
	assert_true(ops[1].ready);
	assert_false(ops[2].ready);
	end(1);
	assert_true(ops[2].ready);
}

static void barrier(void **)
{
	add(0, 1, 0, 4096);
	add(1, 0, 0, 0);
	add(2, 9, 0, 4096);
	assert_false(ops[1].ready);
	assert_false(ops[2].ready);
	end(0);
	assert_true(ops[1].ready);
	assert_false(ops[2].ready);
	end(1);
	assert_true(ops[2].ready);
}

static void giving_up_while_waiting(void **)
{
	add(0, 1, 0, 4096);
	add(1, 0, 0, 0);
	add(2, 2, 0, 4096);
	end(1);
	assert_true(ops[2].ready);
	end(0);
}

static void ends_of_the_number_line(void **)
{
	add(0, 1, INT64_MAX - 10, 10);
	add(1, 1, UINT64_MAX - 4096, 8192);
	add(2, 1, 1, RANGE_WHOLE);
	assert_true(ops[0].ready);
	assert_true(ops[1].ready);
	assert_int_equal(ops[2].node.blockers, 2);
	end(0);
	end(1);
	assert_true(ops[2].ready);
}

static void full(void **)
{
	struct range_node extra;
	for (int i = 0; i < OPS; i++)
		add(i, 1, (uint64_t)i * 4096, 4096);
	assert_int_equal(range_add(&table, &extra, 1, 0, 1), -ENOSPC);
}

/* It neither waits nor is waited for. */
static void watch(void **)
{
	struct range_node before, after, beside, barred;
	add(0, 1, 0, 4096);
	assert_int_equal(range_track(&table, &before, 1, 0, 8192), 1);
	end(0);
	assert_false(range_untrack(&table, &before)); /* it was there already */
	assert_int_equal(range_track(&table, &after, 1, 0, 8192), 0);
	assert_int_equal(range_track(&table, &beside, 1, 8192, 4096), 0);
	assert_int_equal(range_track(&table, &barred, 1, 4096, 65536), 0);
	add(1, 1, 4096, 512);
	assert_true(ops[1].ready);
	end(1);
	assert_false(range_untrack(&table, &after));
	assert_true(range_untrack(&table, &beside));
	add(2, 0, 0, 0);
	assert_true(ops[2].ready);
	assert_false(range_untrack(&table, &barred));
	assert_int_equal(table.count, 1);
}

static bool conflict(const struct op *a, const struct op *b)
{
	if (a->file == 0 || b->file == 0)
		return true;
	uint64_t a0 = a->start / 4096, a1 = (a->start + a->length + 4095) / 4096;
	uint64_t b0 = b->start / 4096, b1 = (b->start + b->length + 4095) / 4096;
	return a->file == b->file && a0 < b1 && b0 < a1;
}

/* Invariant: one is ready exactly if no earlier conflicting one is in the table. */
static void random_against_rule(void **)
{
	static int order[OPS];
	int count = 0;
	srand(7);
	for (int step = 0; step < 20000; step++) {
		if (count < OPS && (count == 0 || rand() % 2)) {
			int i = 0;
			while (ops[i].in)
				i++;
			uint64_t length = 1u + (uint64_t)(rand() % 20000);
			uint64_t start = (uint64_t)(rand() % 60000);
			uint64_t file = 0;
			if (rand() % 20)
				file = (uint64_t)(1 + rand() % 2);
			add(i, file, start, length);
			order[count++] = i;
		} else {
			int at = rand() % count;
			end(order[at]);
			memmove(order + at, order + at + 1, (size_t)(--count - at) * sizeof *order);
		}
		for (int a = 0; a < count; a++) {
			bool free_to_go = true;
			for (int b = 0; b < a; b++)
				free_to_go &= !conflict(&ops[order[a]], &ops[order[b]]);
			assert_int_equal(ops[order[a]].ready, free_to_go);
		}
	}
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
	    TEST(others_run_side_by_side),
	    TEST(same_page_waits),
	    TEST(queued_ones_count),
	    TEST(barrier),
	    TEST(giving_up_while_waiting),
	    TEST(ends_of_the_number_line),
	    TEST(full),
	    TEST(watch),
	    TEST(random_against_rule),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
