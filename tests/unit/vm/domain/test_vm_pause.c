// SPDX-License-Identifier: GPL-2.0-or-later
/* Which VMs must be ended, because a pause would not release what they use. */
#include "tests/unit/unit.h"

#include "vm/domain/pause.h"

#define OBSTACLE(devices)                                        \
	vm_pause_obstacle("<domstatus><domain><devices>" devices \
			  "</devices></domain></domstatus>",     \
			  "/vm/a")
#define DISK(file, more) "<disk type='file'><source file='" file "'/>" more "</disk>"

static void obstacles(void **state)
{
	(void)state;
	assert_null(OBSTACLE(DISK("/vm/a/root", "") DISK("/iso/cd", "<readonly/>")));
	assert_non_null(OBSTACLE(DISK("/vm/a/root", "") DISK("/vm/ab/data", "")));
	assert_non_null(OBSTACLE("<disk type='block'><source dev='/dev/sdb'/></disk>"));
	assert_non_null(OBSTACLE("<disk type='network'><source protocol='nbd'/></disk>"));
	assert_non_null(OBSTACLE("<hostdev mode='subsystem' type='pci'/>"));
	assert_non_null(OBSTACLE("<filesystem type='mount'/>"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(obstacles),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
