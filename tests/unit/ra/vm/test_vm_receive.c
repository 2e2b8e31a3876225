// SPDX-License-Identifier: GPL-2.0-or-later
/* The action "receive" tells whether it has started the process that receives the VM. */
#include "ra/vm/move/moves.h"
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

static pid_t fork_result;

/* It takes the place of the C library's, so no child is ever started. */
pid_t fork(void)
{
	errno = EAGAIN;
	return fork_result;
}

static enum ocf_code receive(pid_t child)
{
	static const struct ocf_param no_params[] = {{.name = NULL}};
	const struct ocf_agent agent = {.params = no_params};
	struct ocf_run run = {.agent = &agent, .action = "receive"};
	setenv("OCF_RESKEY_domain", "vm1", 1);
	fork_result = child;
	return vm_run_receive(&run);
}

static void it_succeeds_only_with_a_child(void **)
{
	assert_int_equal(receive(4711), OCF_SUCCESS);
	assert_int_equal(receive(-1), OCF_ERR_GENERIC);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(it_succeeds_only_with_a_child)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
