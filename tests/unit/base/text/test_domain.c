// SPDX-License-Identifier: GPL-2.0-or-later
/* The word for virsh, and the UUID in libvirt's files. */
#include "tests/unit/scratch.h"

#include "base/os/domain_files.h"

#define UUID "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11"
#define OTHER "6695eb01-f6a4-8304-79aa-97f2502e193f"

static void a_known_uuid_is_used(void **)
{
	assert_string_equal(vt_domain(UUID, "vm1"), UUID);
	assert_string_equal(vt_domain(UUID, "12"), UUID);
	assert_string_equal(vt_domain(UUID, OTHER), UUID);
	assert_string_equal(vt_domain("12", "vm1"), "vm1");
}

static void a_name_that_virsh_could_mistake_is_never_used(void **)
{
	static const char *const names[] =
	    {"12", "007", "+12", " 12", "-0", OTHER, "6695EB01F6A4830479AA97F2502E193F----"};
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		assert_string_equal(vt_domain("", names[i]), VT_DOMAIN_UNKNOWN);
		assert_string_equal(vt_domain(NULL, names[i]), VT_DOMAIN_UNKNOWN);
	}
	assert_string_equal(vt_domain("", "12a"), "12a");
	assert_string_equal(vt_domain(NULL, "my vm"), "my vm");
}

static int make_files(void **)
{
	scratch_make("printf '%s\\n' '<domstatus>' '  <uuid>" OTHER
		     "</uuid>' '  <domain id=\"1\">' "
		     "'    <name>12</name>' '    <uuid>" UUID "</uuid>' '    <uuid>" OTHER
		     "</uuid>' >12.xml; echo '<domain >' >none.xml");
	return 0;
}

static void the_uuid_is_that_of_the_domain_in_the_file(void **)
{
	char uuid[VT_UUID_TEXT];
	assert_string_equal(vt_domain_uuid_in(top, "12", uuid), UUID);
	assert_string_equal(vt_domain_uuid_in(top, "./12", uuid), "");
	assert_string_equal(vt_domain_uuid_in(top, "none", uuid), "");
	assert_string_equal(vt_domain_uuid_in(top, "missing", uuid), "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(a_known_uuid_is_used),
	    cmocka_unit_test(a_name_that_virsh_could_mistake_is_never_used),
	    cmocka_unit_test(the_uuid_is_that_of_the_domain_in_the_file),
	};
	return cmocka_run_group_tests(tests, make_files, scratch_remove);
}
