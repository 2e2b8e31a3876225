// SPDX-License-Identifier: GPL-2.0-or-later
/* Which VMs must be ended, because a pause would not release what they use, and which may get
 * their held writes back. */
#include "tests/unit/scratch.h"

#include "vm/running/pause.h"

#define OBSTACLE(devices)                                        \
	vm_pause_obstacle("<domstatus><domain><devices>" devices \
			  "</devices></domain></domstatus>",     \
			  "/vm/a")
#define DISK(file, more) "<disk type='file'><source file='" file "'/>" more "</disk>"

static void obstacles(void **)
{
	assert_null(OBSTACLE(DISK("/vm/a/root", "") DISK("/iso/cd", "<readonly/>")));
	assert_non_null(OBSTACLE(DISK("/vm/a/root", "") DISK("/vm/ab/data", "")));
	assert_non_null(OBSTACLE("<disk type='block'><source dev='/dev/sdb'/></disk>"));
	assert_non_null(OBSTACLE("<disk type='network'><source protocol='nbd'/></disk>"));
	assert_non_null(OBSTACLE("<hostdev mode='subsystem' type='pci'/>"));
	assert_non_null(OBSTACLE("<filesystem type='mount'/>"));
}

static bool repeats(const char *status)
{
	return vm_repeats_writes(status, (struct vt_disks){.directory = "/vm/a", .at = top});
}

#define REPEATS(around, disks) \
	repeats("<domstatus>" around "<domain><devices>" disks "</devices></domain></domstatus>")
#define DRIVEN(driver, bus) \
	DISK("/vm/a/d", "<driver type='raw' " driver "/><target bus='" bus "'/>")
#define USUAL DRIVEN("cache='none'", "virtio")

static void who_repeats_writes(void **)
{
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
	assert_false(repeats(NULL));
}

#define IMAGE(name, format, more) \
	DISK("/vm/a/" name,       \
	     "<driver type='" format "' cache='none'>" more "</driver><target bus='virtio'/>")
#define CACHE(bytes) "<metadata_cache><max_size unit='bytes'>" #bytes "</max_size></metadata_cache>"

static void a_read_must_not_have_to_write(void **)
{
	scratch_make(
	    "$c fits 256G; $c -o compat=0.10 large 262145M; $c -o extended_l2=on fine 129G; "
	    "$c -o cluster_size=2M coarse 8T");
	assert_true(REPEATS("", IMAGE("fits", "qcow2", "") IMAGE("coarse", "qcow2", "")));
	assert_false(REPEATS("", IMAGE("large", "qcow2", "")));
	assert_false(REPEATS("", IMAGE("fine", "qcow2", "")));
	assert_false(REPEATS("", IMAGE("missing", "qcow2", "")));
	assert_false(REPEATS("", IMAGE("fits", "qed", "")));
	assert_false(REPEATS("", IMAGE("fits", "qcow2", CACHE(33554432))));
	assert_true(REPEATS("", IMAGE("large", "qcow2", CACHE(34603008))));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(obstacles),
	    cmocka_unit_test(who_repeats_writes),
	    cmocka_unit_test_teardown(a_read_must_not_have_to_write, scratch_remove),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
