// SPDX-License-Identifier: GPL-2.0-or-later
/* Whose QEMU is it: by its command line, whatever characters the domain's name has. */
#include "tests/unit/unit.h"

#include "vm/running/qemu_proc.h"

#define IS(domain, cmdline) \
	assert_true(qemu_proc_cmdline_matches(cmdline, sizeof(cmdline) - 1, domain))
#define IS_NOT(domain, cmdline) \
	assert_false(qemu_proc_cmdline_matches(cmdline, sizeof(cmdline) - 1, domain))

static void as_libvirt_writes_it(void **)
{
	IS("vm1", "qemu-system-x86_64\0-name\0guest=vm1,debug-threads=on\0-S\0");
	IS("vm1", "qemu-system-x86_64\0-name\0guest=vm1\0");
	IS("vm1", "qemu-system-x86_64\0-name\0guest=vm1");
	IS("Caf\303\251 = 50%",
	   "qemu-system-x86_64\0-name\0guest=Caf\303\251 = 50%,debug-threads=on\0");
	IS_NOT("vm1", "qemu-system-x86_64\0-name\0guest=vm10,debug-threads=on\0");
	IS_NOT("vm10", "qemu-system-x86_64\0-name\0guest=vm1,debug-threads=on\0");
	IS_NOT("vm1", "");
	IS_NOT("vm1", "qemu-system-x86_64\0-name");
}

static void commas_are_doubled(void **)
{
	IS("Office, Server", "qemu\0-name\0guest=Office,, Server,debug-threads=on\0");
	IS("Office,", "qemu\0-name\0guest=Office,,,debug-threads=on\0");
	IS(",,", "qemu\0-name\0guest=,,,,\0");
	IS_NOT("Office", "qemu\0-name\0guest=Office,, Server,debug-threads=on\0");
	IS_NOT("Office", "qemu\0-name\0guest=Office,,\0");
	IS_NOT("Office,debug-threads=on", "qemu\0-name\0guest=Office,debug-threads=on\0");
}

static void other_arguments_name_nobody(void **)
{
	IS_NOT("vm1", "qemu\0-fw_cfg\0guest=vm1\0-name\0guest=vm2,debug-threads=on\0");
}

static void the_pid_file_has_entities(void **)
{
	char path[64];
	assert_true(qemu_proc_pid_file("R&D <Bob's> \"", path, sizeof path));
	assert_string_equal(path, "/run/libvirt/qemu/R&amp;D &lt;Bob&apos;s&gt; &quot;.pid");
	assert_false(qemu_proc_pid_file("&&&&&&&&&", path, sizeof path));
	assert_false(qemu_proc_pid_file("../x", path, sizeof path));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(as_libvirt_writes_it),
	    cmocka_unit_test(commas_are_doubled),
	    cmocka_unit_test(the_pid_file_has_entities),
	    cmocka_unit_test(other_arguments_name_nobody),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
