// SPDX-License-Identifier: GPL-2.0-or-later
/* Which packages unattended-upgrades leaves alone, by the output of `apt-config dump`. */
#include "tests/unit/unit.h"

#include <unistd.h>

#include "base/os/apt.h"
#include "base/process/spawn.h"
#include "crm-config/site/host/updates.h"

#define HOLDS(pattern) "Unattended-Upgrade::Package-Blacklist:: \"" pattern "\";\n"
#define CLUSTER HOLDS("corosync$") HOLDS("corosync-qdevice$") HOLDS("pacemaker") HOLDS("vmtwin")
#define NETWORK HOLDS("systemd") HOLDS("openvswitch") HOLDS("network-manager")

static void held_packages_with_newer_versions_are_named(void **)
{
	struct host_updates updates = {.unattended = false};
	host_updates_take(&updates,
			  HOLDS("(") CLUSTER NETWORK
			  "Unattended-Upgrade::Automatic-Reboot-WithUsers \"true\";\n",
			  "libc6 corosync-qnetd pacemaker-common python3-pacemaker corosync");
	assert_string_equal(updates.waiting, "pacemaker-common corosync");
	assert_string_equal(updates.unheld, "");
	assert_false(updates.reboots);
}

static void what_would_restart_the_cluster_is_found(void **)
{
	struct host_updates updates = {.unattended = false};
	host_updates_take(&updates,
			  HOLDS("corosync") "Unattended-Upgrade::Automatic-Reboot \"true\";\n", "");
	assert_string_equal(updates.unheld, "pacemaker");
	assert_true(updates.reboots);
}

static void what_would_restart_the_network_is_found(void **)
{
	struct host_updates updates = {.unattended = false};
	host_updates_take(&updates, CLUSTER HOLDS("systemd"), "");
	assert_string_equal(updates.unheld, "openvswitch-switch");
}

static void the_packages_own_list_is_complete(void **)
{
	struct host_updates updates = {.unattended = false};
	char text[16384];
	if (access(VT_APT_CONFIG, X_OK) != 0)
		skip();
	const char *const *argv =
	    ARGV(VT_APT_CONFIG, "-c", "packaging/apt.conf", "dump", "Unattended-Upgrade");
	assert_int_equal(vt_run(argv, 60000, text, sizeof text), 0);
	host_updates_take(&updates, text,
			  "libc6 libnss3 openvswitch-common libsystemd-shared python3-systemd "
			  "libnm0 qemu-system-x86 qemu-guest-agent");
	assert_string_equal(updates.unheld, "");
	assert_string_equal(updates.waiting,
			    "openvswitch-common libsystemd-shared libnm0 qemu-system-x86");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(held_packages_with_newer_versions_are_named),
	    cmocka_unit_test(what_would_restart_the_cluster_is_found),
	    cmocka_unit_test(what_would_restart_the_network_is_found),
	    cmocka_unit_test(the_packages_own_list_is_complete),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
