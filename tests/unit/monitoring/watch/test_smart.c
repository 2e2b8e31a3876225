// SPDX-License-Identifier: GPL-2.0-or-later
/* What is said of a drive after several rounds of questions. */
#include "tests/unit/unit.h"

#include <string.h>

#include "monitoring/watch/smart.h"

#define PASSES "{\"smart_status\": {\"passed\": true}}"
#define FAILS "{\"smart_status\": {\"passed\": false}}"
#define IS_HOT "{\"smart_status\": {\"passed\": false, \"nvme\": {\"value\": 2}}}"
#define IS_HOT_AND_WORN "{\"smart_status\": {\"passed\": false, \"nvme\": {\"value\": 3}}}"
#define IS_MUTE "{\"smartctl\": {\"exit_status\": 4}}"

static struct json_object *memory;

/* answer NULL: the drive is not listed. */
static void ask(const char *answer, bool pluggable, const char *expected)
{
	char text[200] = "";
	struct json_object *before = memory,
			   *health = answer ? vt_json_parse(answer, strlen(answer)) : NULL;
	memory = smart_begin(before);
	if (answer)
		smart_take(memory, "/dev/sda", health, pluggable);
	json_object_put(health);
	json_object_put(before);
	smart_describe(memory, text, sizeof text);
	assert_string_equal(text, expected);
}

static int forget(void **)
{
	json_object_put(memory);
	memory = NULL;
	return 0;
}

static void a_drive_that_dies_stays_in_trouble(void **)
{
	ask(FAILS, false, "SMART expects the failure of /dev/sda");
	ask(IS_MUTE, false, "SMART no longer gets an answer from /dev/sda");
	ask(NULL, false, "SMART no longer gets an answer from /dev/sda");
	ask(PASSES, false, "");
	ask(NULL, false, "SMART no longer gets an answer from /dev/sda");
}

static void one_without_smart_or_on_usb_may_be_silent(void **)
{
	ask(IS_MUTE, false, "");
	ask(PASSES, true, "");
	ask(NULL, true, "");
}

static void heat_is_not_called_a_failure(void **)
{
	ask(IS_HOT, false, "SMART warns of the temperature of /dev/sda");
	ask(IS_HOT_AND_WORN, false, "SMART expects the failure of /dev/sda");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_teardown(a_drive_that_dies_stays_in_trouble, forget),
	    cmocka_unit_test_teardown(one_without_smart_or_on_usb_may_be_silent, forget),
	    cmocka_unit_test_teardown(heat_is_not_called_a_failure, forget),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
