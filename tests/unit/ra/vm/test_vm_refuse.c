// SPDX-License-Identifier: GPL-2.0-or-later
/* Whom a refused start concerns: this host, or both. Pacemaker tries the other one only in the
 * first case. */
#include <errno.h>
#include <stdio.h>

#include "ra/vm/start/refuse.h"
#include "tests/unit/unit.h"

static enum ocf_code refused(int err, const char *unclear_disk)
{
	struct ocf_run run = {.agent = &(struct ocf_agent){.name = "vm"},
			      .instance = "vm1",
			      .action = "start"};
	const struct vm vm = {.run = &run, .domain = "vm1", .unit = "", .config = "/d/vm1.xml"};
	struct vt_fail why;
	vt_fail(&why, -err, "can't read /d/a: %s", strerror(err));
	return vm_refuse(&vm, &(struct records){.unclear.target = unclear_disk}, &why);
}

static void a_host_that_can_not_read_is_alone_with_it(void **)
{
	static const int errors[] = {EIO,    ENOTCONN,	ENOMEM, EACCES,
				     ESTALE, ETIMEDOUT, EMFILE, ENOENT};
	for (size_t i = 0; i < sizeof errors / sizeof errors[0]; i++)
		assert_int_equal(refused(errors[i], NULL), OCF_ERR_GENERIC);
}

static void images_and_definition_are_those_of_both(void **)
{
	assert_int_equal(refused(EUCLEAN, "vda"), OCF_ERR_CONFIGURED);
	assert_int_equal(refused(E2BIG, NULL), OCF_ERR_CONFIGURED);
	assert_int_equal(refused(EINVAL, NULL), OCF_ERR_CONFIGURED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_host_that_can_not_read_is_alone_with_it),
	    cmocka_unit_test(images_and_definition_are_those_of_both),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
