// SPDX-License-Identifier: GPL-2.0-or-later
/* How `vmtwin update` follows the hosts' work. */
#include "tests/unit/unit.h"

#include "commands/hosts/update/update.h"

static unsigned looks;

/* The update has stopped Pacemaker on this host before the first look. Later it ends well. */
static bool look_at_story(struct job *job)
{
	const struct vt_update last = {.step = VT_UPDATE_TRIAL,
				       .host = "b",
				       .second = true,
				       .due = LONG_MAX};
	if (++looks > 1)
		job->crm->update = looks == 2 ? last : (struct vt_update){.step = VT_UPDATE_NONE};
	return looks > 1;
}

#define job_refresh look_at_story
#undef UPDATE_POLL_MS
#define UPDATE_POLL_MS 0
#include "commands/hosts/update/command.c" /* NOLINT(bugprone-suspicious-include): for follow() */

static void no_answer_is_no_cancellation(void **)
{
	static struct pacemaker_state before = {.nodes = 2,
						.node = {{.name = "a", .online = true},
							 {.name = "b", .online = true}}};
	const struct vt_update begun = {.step = VT_UPDATE_BEGIN, .host = "a", .due = LONG_MAX};
	struct job job = {.self = "a", .other = "b", .crm = &before};
	assert_int_equal(follow(&job, begun), EX_DONE);
	assert_int_equal(looks, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(no_answer_is_no_cancellation)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
