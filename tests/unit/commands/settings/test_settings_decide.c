// SPDX-License-Identifier: GPL-2.0-or-later
/* Whose version of a settings file counts. */
#include "tests/unit/unit.h"

#include "commands/settings/decide.h"

static enum settings_step of_different(enum settings_state own, enum settings_state theirs)
{
	return settings_decide(own, theirs, SETTINGS_DIFFERENT);
}

static void a_change_spreads_and_two_are_a_conflict(void **)
{
	assert_int_equal(of_different(SETTINGS_BLANK, SETTINGS_SETTLED), SETTINGS_TAKE);
	assert_int_equal(of_different(SETTINGS_SETTLED, SETTINGS_EDITED), SETTINGS_TAKE);
	assert_int_equal(of_different(SETTINGS_EDITED, SETTINGS_CHOSEN), SETTINGS_TAKE);
	assert_int_equal(of_different(SETTINGS_EDITED, SETTINGS_EDITED), SETTINGS_CONFLICT);
	assert_int_equal(of_different(SETTINGS_SETTLED, SETTINGS_SETTLED), SETTINGS_CONFLICT);
	assert_int_equal(settings_decide(SETTINGS_EDITED, SETTINGS_EDITED, SETTINGS_SAME_MEANING),
			 SETTINGS_AGREE);
	assert_int_equal(settings_decide(SETTINGS_SETTLED, SETTINGS_EDITED, SETTINGS_SAME_TEXT),
			 SETTINGS_AGREE);
}

static void the_hosts_come_to_the_same_end(void **)
{
	static const enum settings_step mirrored[] = {[SETTINGS_GIVE] = SETTINGS_TAKE,
						      [SETTINGS_TAKE] = SETTINGS_GIVE,
						      [SETTINGS_KEEP] = SETTINGS_KEEP,
						      [SETTINGS_AGREE] = SETTINGS_AGREE,
						      [SETTINGS_CONFLICT] = SETTINGS_CONFLICT};
	for (enum settings_state a = 0; a < SETTINGS_STATES; a++)
		for (enum settings_state b = 0; b < SETTINGS_STATES; b++)
			for (enum settings_likeness like = 0; like <= SETTINGS_SAME_TEXT; like++)
				assert_int_equal(settings_decide(b, a, like),
						 mirrored[settings_decide(a, b, like)]);
}

static void a_file_with_an_error_is_neither_given_nor_replaced(void **)
{
	for (enum settings_state other = 0; other < SETTINGS_CHOSEN; other++) {
		assert_int_equal(of_different(SETTINGS_BROKEN, other), SETTINGS_KEEP);
		assert_int_equal(of_different(other, SETTINGS_BROKEN), SETTINGS_KEEP);
	}
	assert_int_equal(of_different(SETTINGS_BROKEN, SETTINGS_CHOSEN), SETTINGS_TAKE);
}

static void an_address_and_its_password_stay_together(void **)
{
	assert_int_equal(settings_decide_beside(SETTINGS_TAKE, SETTINGS_AGREE), SETTINGS_TAKE);
	assert_int_equal(settings_decide_beside(SETTINGS_TAKE, SETTINGS_TAKE), SETTINGS_TAKE);
	assert_int_equal(settings_decide_beside(SETTINGS_TAKE, SETTINGS_KEEP), SETTINGS_KEEP);
	assert_int_equal(settings_decide_beside(SETTINGS_TAKE, SETTINGS_GIVE), SETTINGS_CONFLICT);
	assert_int_equal(settings_decide_beside(SETTINGS_TAKE, SETTINGS_CONFLICT),
			 SETTINGS_CONFLICT);
	assert_int_equal(settings_decide_beside(SETTINGS_AGREE, SETTINGS_CONFLICT), SETTINGS_AGREE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_change_spreads_and_two_are_a_conflict),
	    cmocka_unit_test(the_hosts_come_to_the_same_end),
	    cmocka_unit_test(a_file_with_an_error_is_neither_given_nor_replaced),
	    cmocka_unit_test(an_address_and_its_password_stay_together),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
