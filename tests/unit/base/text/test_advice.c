// SPDX-License-Identifier: GPL-2.0-or-later
/* Commands for people, and the sentences around them. */
#include "tests/unit/unit.h"

#include <string.h>

#include "base/text/advice.h"
#include "base/text/text.h"

static void names_stay_words(void **)
{
	assert_string_equal(VT_SHELL("mv", "/a", VT_WORD("%s/old.%u", "/b c", 2u)),
			    "mv /a '/b c/old.2'");
	assert_string_equal(VT_SHELL("ls", "", "it's"), "ls '' 'it'\\''s'");
	assert_string_equal(VT_SHELL("ls", "|", VT_PIPE, "wc", ">", VT_INTO, "&&"),
			    "ls '|' | wc '>' > '&&'");
	assert_string_equal(VT_SHELL("virsh", "edit", "--all"), "virsh edit --domain --all");
	assert_string_equal(VT_SHELL("virsh", "net-start", "--a", VT_AND, "virsh", "pool-start",
				     "--b"),
			    "virsh net-start --network --a && virsh pool-start --pool --b");
}

static void a_command_is_whole_or_absent(void **)
{
	char out[12];
	assert_string_equal(VT_SHELL_TO(out, sizeof out, "ls", "/srv/vm1"), "ls /srv/vm1");
	assert_string_equal(VT_SHELL_TO(out, sizeof out, "ls", "/srv/vm10"), "");
	assert_string_equal(VT_SHELL(VT_WORD("%0*d", VT_SHELL_MAX, 0), "x"), "");
	vt_advice_keep(out, sizeof out, "ls /srv/vm1");
	assert_string_equal(out, "ls /srv/vm1");
	vt_advice_keep(out, sizeof out, "ls /srv/vm10");
	assert_string_equal(out, "");
	vt_advice_keep(out, sizeof out, "ls '\xc2\x9b'");
	assert_string_equal(out, "");
	vt_message(out, sizeof out, "do `%s`", "ls /srv/vm1");
	assert_string_equal(out, "do ...");
	vt_message(out, sizeof out, "`ls` %s", "\aB\xc3\xbcros");
	assert_string_equal(out, "`ls` ?B...");
}

static void nobody_is_sent_to_a_dead_host(void **)
{
	assert_string_equal(VT_ADVICE(.text = "off", .host = "a"), "off");
	assert_string_equal(VT_ADVICE(.command = "ls"), "run `ls`");
	assert_string_equal(VT_ADVICE("off", "ls", "a", false, "b"), "off; run `ls` on a");
	assert_string_equal(VT_ADVICE("off", "ls", "a", true, "b"), "off; run `ls` on b");
	assert_string_equal(VT_ADVICE("off", "ls", "a", true, NULL),
			    "off; when a is back, run `ls` there");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(names_stay_words),
	    cmocka_unit_test(a_command_is_whole_or_absent),
	    cmocka_unit_test(nobody_is_sent_to_a_dead_host),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
