// SPDX-License-Identifier: GPL-2.0-or-later
/* Which packages unattended-upgrades leaves alone, by the output of `apt-config dump`. */
#include "tests/unit/unit.h"

#include "crm-config/site/host/updates.h"

#define HOLDS(pattern) "Unattended-Upgrade::Package-Blacklist:: \"" pattern "\";\n"
#define CLUSTER HOLDS("corosync$") HOLDS("corosync-qdevice$") HOLDS("pacemaker") HOLDS("vmtwin")

static void held_packages_with_newer_versions_are_named(void **state)
{
	struct host_updates updates = {.unattended = false};
	(void)state;
	host_updates_take(&updates,
			  HOLDS("(") CLUSTER
			  "Unattended-Upgrade::Automatic-Reboot-WithUsers \"true\";\n",
			  "libc6 corosync-qnetd pacemaker-common python3-pacemaker corosync");
	assert_string_equal(updates.waiting, "pacemaker-common corosync");
	assert_string_equal(updates.unheld, "");
	assert_false(updates.reboots);
}

static void what_would_restart_the_cluster_is_found(void **state)
{
	struct host_updates updates = {.unattended = false};
	(void)state;
	host_updates_take(&updates,
			  HOLDS("corosync") "Unattended-Upgrade::Automatic-Reboot \"true\";\n", "");
	assert_string_equal(updates.unheld, "pacemaker");
	assert_true(updates.reboots);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(held_packages_with_newer_versions_are_named),
	    cmocka_unit_test(what_would_restart_the_cluster_is_found),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
