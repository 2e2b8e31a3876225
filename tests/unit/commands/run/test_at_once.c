// SPDX-License-Identifier: GPL-2.0-or-later
/* When --now ends a QEMU. */
#include "tests/unit/unit.h"

#include "commands/run/at_once.h"

static bool is_due(enum vt_vm_state state, long stop_s, bool moves, bool has_asked)
{
	struct status_unit unit = {.vm = {.state = state, .stop_s = stop_s}};
	unit.host[0].memory = unit.host[1].memory = (struct vt_progress)VT_PROGRESS_NONE;
	if (moves)
		unit.host[1].memory.percent = 40;
	return at_once_is_due(&unit, has_asked);
}

static void a_vm_at_rest_is_ended_once(void **)
{
	assert_true(is_due(VT_VM_RUNNING, -1, false, false));
	assert_true(is_due(VT_VM_PAUSED, -1, false, false));
	assert_false(is_due(VT_VM_RUNNING, -1, false, true));
}

static void a_start_or_a_move_is_not_made_to_fail(void **)
{
	assert_false(is_due(VT_VM_STARTING, -1, false, false));
	assert_false(is_due(VT_VM_RUNNING, -1, true, false));
	assert_true(is_due(VT_VM_STOPPING, 800, false, true));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_vm_at_rest_is_ended_once),
	    cmocka_unit_test(a_start_or_a_move_is_not_made_to_fail),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
