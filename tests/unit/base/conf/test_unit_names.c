// SPDX-License-Identifier: GPL-2.0-or-later
/* The name that a VM's unit gets. */
#include "tests/unit/unit.h"

#include "base/conf/unit_names.h"
#include "tests/unit/scratch.h"

#define TEN "ABCDEFGHIJ"
#define ten "abcdefghij"

static int setup(void **)
{
	scratch_make("unit() { printf 'directory = /srv/%s\\nhosts = a b\\ndomain = %s\\n' $1 $2 "
		     ">$1.conf; }; unit dc01 DC01; unit apt apt; unit deb-mirror Debian; "
		     "unit power Power");
	return 0;
}

static void derives_a_free_name(void **)
{
	static const char *const cases[][2] = {
	    {"web", "web"},
	    {"web-", "web-"},
	    {"Win10", "win10"},
	    {"2019srv", "srv"},
	    {"Bob's  PC (old)", "bob-s-pc-old"},
	    {"B\xc3\xbcro", "b-ro"},
	    {"101", "vm"},
	    {"", "vm"},
	    {"../x", "x"},
	    {"Twin", "vm-twin"},
	    {"vmtwind", "vm-vmtwind"},
	    {"Power BI", "vm-power-bi"},
	    {"POWER", "vm-power-2"},
	    {"DC01", "dc01"},
	    {"Debian", "deb-mirror"},
	    {"dc01", "dc01-2"},
	    {"apt-mirror", "apt-mirror-2"},
	    {"deb", "deb-2"},
	    {TEN TEN TEN TEN TEN TEN TEN, ten ten ten ten ten ten "abc"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct vt_unit_name name = vt_unit_name_for(expand("@"), cases[i][0], NULL, NULL);
		assert_string_equal(name.text, cases[i][1]);
	}
}

static bool twice(void *ctx, [[maybe_unused]] const char *name)
{
	return ++*(int *)ctx <= 2;
}

static void a_long_name_makes_room_for_its_number(void **)
{
	struct vt_unit_name name =
	    vt_unit_name_for(expand("@"), TEN TEN TEN TEN TEN TEN TEN, twice, &(int){0});
	assert_string_equal(name.text, ten ten ten ten ten ten "a-3");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(derives_a_free_name),
	    cmocka_unit_test(a_long_name_makes_room_for_its_number),
	};
	return cmocka_run_group_tests(tests, setup, scratch_remove);
}
