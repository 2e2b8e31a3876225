// SPDX-License-Identifier: GPL-2.0-or-later
/* What `vmtwin setup --ups` makes of the files of NUT and apcupsd. */
#include "tests/unit/unit.h"

#include <glib.h>

#include "crm-config/site/host/ups.h"

#define OURS "SHUTDOWNCMD \"" HOST_UPS_COMMAND " || poweroff\"\n"

static void becomes(char *(*edit)(const char *text), const char *before, const char *after)
{
	g_autofree char *text = edit(before);
	assert_non_null(text);
	assert_string_equal(text, after);
	assert_null(edit(text));
}

static void the_last_command_of_nut_counts(void **)
{
	becomes(host_ups_connect_nut, "", OURS);
	becomes(host_ups_connect_nut, "# M\xfcller\r\n SHUTDOWNCMD \"halt\"",
		"# M\xfcller\r\n#  SHUTDOWNCMD \"halt\"\n" OURS);
	becomes(host_ups_connect_nut, "# " OURS, "# " OURS OURS);
	becomes(host_ups_connect_nut, OURS "SHUTDOWNCMD halt\n",
		"# " OURS "# SHUTDOWNCMD halt\n" OURS);
	assert_null(host_ups_connect_nut("SHUTDOWNCMD \"/usr/sbin/vmtwin shutdown --site\"\n"));
}

static void apcupsd_only_gets_more_time(void **)
{
	becomes(host_ups_give_time, "MINUTES 3\n", "# MINUTES 3\nMINUTES 8\n");
	becomes(host_ups_give_time, "# MINUTES 20\n", "# MINUTES 20\nMINUTES 8\n");
	assert_null(host_ups_give_time("MINUTES 20\n"));
}

static void a_persons_command_is_recognised(void **)
{
	assert_false(host_ups_has_own_command("MONITOR ups\n"));
	assert_false(host_ups_has_own_command("SHUTDOWNCMD \"/sbin/shutdown -h +0\"\r\n"));
	assert_false(host_ups_has_own_command("SHUTDOWNCMD /srv/stop-nas\nSHUTDOWNCMD halt\n"));
	assert_false(host_ups_has_own_command("SHUTDOWNCMD \"/srv/stop-nas; vmtwin shutdown\"\n"));
	assert_true(host_ups_has_own_command("SHUTDOWNCMD halt\nSHUTDOWNCMD /srv/stop-nas\n"));
	assert_true(host_ups_has_own_command("SHUTDOWNCMD \"systemctl stop nas; poweroff\"\n"));
	assert_true(host_ups_has_own_command("SHUTDOWNCMD \"/usr/local/bin/shutdown-all\"\n"));
}

static void a_script_must_not_exit_first(void **)
{
	assert_true(
	    host_ups_script_reaches_vmtwin("if a; then\n\texit\nfi\nvmtwin shutdown\nexit\n"));
	assert_false(host_ups_script_reaches_vmtwin("echo bye\nexit 0\nvmtwin shutdown\n"));
	assert_false(host_ups_script_reaches_vmtwin("# vmtwin shutdown\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(the_last_command_of_nut_counts),
					   cmocka_unit_test(apcupsd_only_gets_more_time),
					   cmocka_unit_test(a_persons_command_is_recognised),
					   cmocka_unit_test(a_script_must_not_exit_first)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
