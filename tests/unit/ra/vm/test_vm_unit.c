// SPDX-License-Identifier: GPL-2.0-or-later
/* What the VM's agent makes of a unit's file with errors in it. */
#include "ra/vm/unit.h"
#include "tests/unit/unit.h"

static void expect(const char *text, const char *domain, const char *directory)
{
	struct vm_unit u;
	vm_unit_understand(text, &u);
	assert_string_equal(u.domain, domain);
	assert_string_equal(u.directory, directory);
}

static void errors_in_other_lines_do_not_matter(void **)
{
	expect("start_afer = dc\ndirectory = /a b\nnonsense\n=\ndomain = web # the shop\n", "web",
	       "/a b");
	expect("prefer = one\nprefer = two\nhosts =\ndirectory = /a", "", "/a");
	expect("\xff\xfe\ndirectory = /a\r\ndomain = \"w # b\"\r\n", "w # b", "/a");
	expect("", "", "");
}

static void a_mistyped_key_is_known_again(void **)
{
	expect("domian = web\ndirectroy = /a\n", "web", "/a");
	expect("drbd_device = /dev/drbd0\nstore = /a\ndrbd_disk = /dev/sda\nmode = sync\n", "", "");
}

static void what_can_not_be_is_passed_over(void **)
{
	expect("directory = a\ndomain = a/b\ndirectory = /b\ndomain = web\n", "web", "/b");
	expect("directory = /a\ndirectory = /b\n", "", "/a");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(errors_in_other_lines_do_not_matter),
	    cmocka_unit_test(a_mistyped_key_is_known_again),
	    cmocka_unit_test(what_can_not_be_is_passed_over),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
