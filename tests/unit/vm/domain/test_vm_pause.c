// SPDX-License-Identifier: GPL-2.0-or-later
/* Which VMs must be ended, because a pause would not release what they use, and which may get
 * their held writes back. */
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

#define REPEATS(around, disks)                                           \
	vm_repeats_writes("<domstatus>" around "<domain><devices>" disks \
			  "</devices></domain></domstatus>")
#define DRIVEN(driver, bus) DISK("/vm/a/d", "<driver " driver "/><target bus='" bus "'/>")
#define USUAL DRIVEN("cache='none'", "virtio")

static void who_repeats_writes(void **state)
{
	(void)state;
	assert_true(REPEATS("", USUAL DISK("/iso/cd", "<readonly/>")));
	assert_true(REPEATS("", DRIVEN("cache='directsync' error_policy='stop'", "sata")));
	assert_true(REPEATS("", DRIVEN("cache='none' error_policy='enospace'", "scsi")));
	assert_false(REPEATS("", USUAL DRIVEN("", "virtio")));
	assert_false(REPEATS("", USUAL DRIVEN("cache='none' error_policy='report'", "virtio")));
	assert_false(REPEATS("", USUAL DRIVEN("cache='none' error_policy='ignore'", "virtio")));
	assert_false(REPEATS("", USUAL DRIVEN("cache='none' copy_on_read='on'", "virtio")));
	assert_false(REPEATS("", USUAL DRIVEN("cache='none'", "sd")));
	assert_false(REPEATS("<blockjobs active='yes'/>", USUAL));
	assert_false(REPEATS("<backups><domainbackup/></backups>", USUAL));
	assert_false(vm_repeats_writes(NULL));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(obstacles),
	    cmocka_unit_test(who_repeats_writes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
