// SPDX-License-Identifier: GPL-2.0-or-later
#include "tests/unit/unit.h"

#include "protocol/core/eralog.h"

/* A log from a text: each letter an era; upper case P pair, A alone host 0, B alone host 1; the id
 * is the letter's place and, after a '/', another branch. */
static struct core_eralog make(const char *text)
{
	struct core_eralog log = {};
	uint64_t branch = 0;
	for (const char *p = text; *p; p++) {
		if (*p == '/') {
			branch += 1000;
			continue;
		}
		unsigned members = 2;
		if (*p == 'P')
			members = 3;
		else if (*p == 'A')
			members = 1;
		assert_true(
		    core_eralog_append(&log, log.count + 1 + branch, members == 2, members, 0));
	}
	return log;
}

struct compared {
	const char *a, *b;
	enum core_compare result, mirrored;
};

static const struct compared compared[] = {
    {"", "", CORE_BOTH_BLANK, CORE_BOTH_BLANK},
    {"A", "", CORE_B_BLANK, CORE_A_BLANK},
    {"AP", "AP", CORE_SAME, CORE_SAME},
    {"AP", "A", CORE_SAME, CORE_SAME},		    /* a trailing pair era that the other lacks */
    {"APP", "AP", CORE_SAME, CORE_SAME},	    /* a hand-over half recorded */
    {"AP/P", "APP", CORE_SAME, CORE_SAME},	    /* both half recorded a different one */
    {"APB", "AP", CORE_A_AHEAD, CORE_B_AHEAD}, /* went on alone */
    {"APBP", "APP", CORE_FORK, CORE_FORK},	    /* made apart below */
    {"APA", "AP/B", CORE_FORK, CORE_FORK},	    /* both went on alone */
    {"APA", "AP/P", CORE_A_AHEAD,
     CORE_B_AHEAD}, /* false fork: the other only has a pair era */
    {"A", "/A", CORE_UNRELATED, CORE_UNRELATED},
};

static void compares(void **)
{
	for (size_t i = 0; i < sizeof compared / sizeof compared[0]; i++) {
		const struct compared *c = &compared[i];
		struct core_eralog a = make(c->a), b = make(c->b);
		if (strcmp(c->a, "APBP") == 0) { /* third era: same number, other id and members */
			b.era[2].id = 2003;
			b.era[2].members = 1;
		}
		assert_int_equal(core_eralog_compare(&a, &b), c->result);
		assert_int_equal(core_eralog_compare(&b, &a), c->mirrored);
	}
}

/* A pair era that the other may not have is not written in. */
static void last_writer_has_written(void **)
{
	struct core_eralog log = make("APB");
	assert_int_equal(core_eralog_last_writer(&log), 1);
	assert_true(core_eralog_append(&log, 4, 0, 3, 0));
	assert_int_equal(core_eralog_last_writer(&log), 1);
	log.era[3].flags = CORE_ERA_CONFIRMED;
	assert_int_equal(core_eralog_last_writer(&log), 0);
	log.count = 0;
	assert_int_equal(core_eralog_last_writer(&log), CORE_SLOTS);
}

/* The writer that breaks a tie is that of the last era that both have (both must agree on it). */
static void common_is_symmetric(void **)
{
	struct core_eralog a = make("APP"), b = make("AP/P");
	const struct core_era *x = core_eralog_common(&a, &b), *y = core_eralog_common(&b, &a);
	assert_non_null(x);
	assert_true(x->id == y->id && x->number == 2);
}

static void trims_to_the_newest(void **)
{
	struct core_eralog whole = make("APAPAPAP"), cut = whole;
	core_eralog_trim(&cut, 3);
	assert_int_equal(cut.count, 3);
	assert_int_equal(cut.era[2].number, 8);
	assert_int_equal(core_eralog_compare(&whole, &cut), CORE_SAME);
	assert_true(core_eralog_append(&cut, 77, 0, 1, 0));
	assert_int_equal(cut.era[3].number, 9);
}

static void full_log_is_refused(void **)
{
	struct core_eralog log = {};
	for (unsigned i = 0; i < CORE_ERAS; i++)
		assert_true(core_eralog_append(&log, i + 1, 0, 3, 0));
	assert_false(core_eralog_append(&log, 999, 0, 1, 0));
	assert_int_equal(log.count, CORE_ERAS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(compares),
	    cmocka_unit_test(last_writer_has_written),
	    cmocka_unit_test(common_is_symmetric),
	    cmocka_unit_test(trims_to_the_newest),
	    cmocka_unit_test(full_log_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
