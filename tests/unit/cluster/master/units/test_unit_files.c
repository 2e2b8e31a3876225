// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwind reads a unit file after each change, however it is made, and at no other time. */
#include "tests/unit/scratch.h"

#include <errno.h>
#include <sys/inotify.h>
#include <unistd.h>

#include "cluster/master/units/unit_files.h"

#define UNIT(port) "printf 'directory = /vm/vm1\\nhosts = a b\\nport = " #port "\\n'"

static struct master_unit_files all;
static struct master_unit_file file;

/* Returns the unit's port, or the error. */
static int port_after(const char *script)
{
	assert_true(scratch_holds(script));
	int rc = master_unit_file_read(&file, &all, expand("@/etc/units"), "vm1");
	return rc < 0 ? rc : (int)file.conf.port;
}

static void each_change_is_seen(void **)
{
	assert_int_equal(port_after("true"), -ENOENT);
	assert_int_equal(port_after("mkdir -p etc/units"), -ENOENT);
	assert_int_equal(port_after(UNIT(1) " >etc/units/vm1.conf"), 1);
	assert_int_equal(port_after(UNIT(2) " >etc/units/vm1.conf"), 2);
	assert_int_equal(port_after("sed -i s/2/3/ etc/units/vm1.conf"), 3);
	assert_int_equal(port_after("echo nonsense >>etc/units/vm1.conf"), -EINVAL);
	assert_int_equal(port_after("rm etc/units/vm1.conf"), -ENOENT);
	assert_int_equal(port_after(UNIT(4) " >linked; ln -s @/linked etc/units/vm1.conf"), 4);
	assert_int_equal(port_after(UNIT(5) " >linked"), 5);
	assert_int_equal(port_after("sed -i s/5/6/ linked"), 6);
	assert_int_equal(port_after("mv etc old; mkdir -p etc/units"), -ENOENT);
	assert_int_equal(port_after("rmdir etc/units; mv old/units etc"), 6);
}

static void nothing_is_opened_without_a_change(void **)
{
	char events[4096];
	assert_int_equal(port_after("mkdir -p etc/units; " UNIT(7) " >etc/units/vm1.conf"), 7);
	int opened = inotify_init1(IN_NONBLOCK);
	assert_true(inotify_add_watch(opened, expand("@/etc/units/vm1.conf"), IN_OPEN) >= 0);
	assert_int_equal(port_after("true"), 7);
	assert_int_equal(read(opened, events, sizeof events), -1);
	master_unit_files_forget(&all);
	assert_int_equal(port_after("true"), 7);
	assert_true(read(opened, events, sizeof events) > 0);
	close(opened);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_change_is_seen),
	    cmocka_unit_test(nothing_is_opened_without_a_change),
	};
	scratch_make("true");
	return cmocka_run_group_tests(tests, NULL, scratch_remove);
}
