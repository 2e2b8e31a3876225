// SPDX-License-Identifier: GPL-2.0-or-later
/* The check's verdict on programs, kernel, clock, services and security modules. */
#include "tests/unit/crm-config/site/host/healthy_host.h"

#include <errno.h>

#include "crm-config/site/host/parts.h"

static void test_versions(void **state)
{
	static const struct {
		enum host_program program;
		const char *old, *words;
	} cases[] = {{HOST_PACEMAKER, "2.0.5", "version of Pacemaker = 2.0.5, at least 2.1"},
		     {HOST_COROSYNC, "3.0.4", "version of corosync = 3.0.4, at least 3.1"},
		     {HOST_LIBVIRT, "6.10.0", "version of libvirt = 6.10.0, at least 7.0"},
		     {HOST_QEMU, "5.1.0", "version of QEMU = 5.1.0, at least 5.2"},
		     {HOST_KERNEL, "5.9.16", "version of the kernel = 5.9.16, at least 5.10"}};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		well(state);
		text(host.own.version[cases[i].program], cases[i].old);
		text(other.version[cases[i].program], cases[i].old);
		only(FINDING_ERROR, cases[i].words);
	}
	well(state);
	host.own.version[HOST_COROSYNC][0] = '\0';
	only(FINDING_ERROR, "version of corosync: none was found");
	well(state);
	text(host.own.version[HOST_VMTWIND], "0.0.9");
	text(other.version[HOST_VMTWIND], "0.0.9");
	only(FINDING_WARNING, "the running vmtwind has version 0.0.9, but 0.1.0 is installed");
	well(state);
	host.own.version[HOST_VMTWIND][0] = '\0';
	only(FINDING_WARNING, "the running vmtwind is older than this command");
	well(state);
	text(other.version[HOST_VMTWIN], "0.2.0");
	only(FINDING_WARNING, "version of vmtwin: 0.1.0 here, 0.2.0 on host2");
	well(state);
	text(other.version[HOST_QEMU], "8.0.0");
	only(FINDING_WARNING, "version of QEMU: 7.2.9 here, 8.0.0 on host2");
	well(state);
	text(other.version[HOST_PACEMAKER], "3.0.0");
	only(FINDING_WARNING, "it may be unable to rejoin");
}

static void test_releases(void **state)
{
	const struct vt_versions older = {"Debian 12", "2.1.5", "3.16.1"};
	const struct vt_versions newer = {"Debian 13", "3.0.0", "3.20.0"};
	text(host.cluster.node, "host1");
	text(host.cluster.peer, "host2");
	host.cluster.versions = older;
	host.cluster.peer_versions = newer;
	text(other.version[HOST_PACEMAKER], "3.0.0");
	only(FINDING_WARNING, "version of Pacemaker: 3.0.0 on host2, but 2.1.5 on host1");
	well(state);
	text(host.cluster.foreign_package, "0.4.0+1+deb12");
	only(FINDING_WARNING, "the package vmtwin 0.4.0+1+deb12 was built for another release");
}

static void test_daemons(void **state)
{
	host.cluster.vmtwind = TRISTATE_NO;
	text(host.cluster.vmtwind_error, "vmtwind does not run");
	only(FINDING_ERROR, "vmtwind on this host: vmtwind does not run");
	well(state);
	host.cluster.corosync = TRISTATE_NO;
	only(FINDING_ERROR, "corosync on this host does not run");
	well(state);
	host.cluster.progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "corosync or vmtwind on this host does not answer in time");
	well(state);
	host.system.progress = HOST_TIMED_OUT;
	only(FINDING_ERROR, "could not be checked in time");
	well(state);
	host.system.root = false;
	only(FINDING_WARNING, "much of it can be checked only by root");
}

static void test_delays(void **state)
{
	host.cluster.delays_within_s = 7200;
	host.cluster.host_delay_ms = host.cluster.ring_delay_ms = 499;
	unit[0].fast = true;
	judge();
	assert_true(has_ok("that is enough for timing = fast"));
	host.cluster.ring_delay_ms = 500;
	only(FINDING_WARNING, "took up to 500 ms; the network is too slow");
	host.cluster.host_delay_ms = 900;
	only(FINDING_WARNING, "this host is too busy for timing = fast");
	host.cluster.nodes_lost = 2;
	only(FINDING_WARNING, "not counting 2 losses of the other host");
	host.cluster.nodes_lost = 1;
	only(FINDING_WARNING, "not counting 1 loss of");
	unit[0].fast = false;
	judge();
	assert_true(has_ok("this host is too busy for timing = fast"));
	well(state);
}

static void test_workers(void **)
{
	host.cluster.lease_ms[0] = 8000;
	only(FINDING_WARNING, "unit vm1 still runs with a lease of 8000 ms");
}

static void test_kernel(void **state)
{
	host.system.fuse_known = TRISTATE_NO;
	only(FINDING_ERROR, "FUSE: the kernel does not support it; `modprobe fuse`");
	well(state);
	host.system.fuse_error = ENOENT;
	only(FINDING_ERROR, "FUSE: /dev/fuse can't be opened: No such file");
	well(state);
	host.system.fuse_error = EACCES;
	only(FINDING_ERROR, "root may read and write");
	well(state);
	host.system.uring_error = EPERM;
	only(FINDING_ERROR, "io_uring: Operation not permitted");
	only(FINDING_ERROR,
	     "`echo kernel.io_uring_disabled=0 >/etc/sysctl.d/99-vmtwin.conf && sysctl -p "
	     "/etc/sysctl.d/99-vmtwin.conf`");
	well(state);
	host.system.uring_error = ENOSYS;
	only(FINDING_ERROR, "CONFIG_IO_URING");
}

static void test_clock(void **state)
{
	host.system.synchronised = TRISTATE_NO;
	only(FINDING_WARNING, "clock: not synchronised");
	well(state);
	peer.here_ms = other.clock_ms + 5000;
	assert_true(has_ok("clock: as on host2"));
	peer.here_ms = other.clock_ms + 61000;
	only(FINDING_WARNING, "clock: host2's is 61 s behind this host's");
	peer.here_ms = other.clock_ms - 5001;
	only(FINDING_WARNING, "clock: host2's is 5 s ahead of this host's");
}

static void test_script(void **)
{
	assert_true(host_script_sets("A=1\nON_BOOT=\"ignore\"\n", "ON_BOOT", "ignore", false));
	assert_true(host_script_sets("#ON_BOOT=start\n\n", "ON_BOOT", "ignore", true));
	assert_false(
	    host_script_sets("ON_BOOT=ignore\n export ON_BOOT=start", "ON_BOOT", "ignore", true));
	assert_false(host_script_sets("ON_BOOT=", "ON_BOOT", "ignore", true));
}

static void test_boot(void **state)
{
	host.system.boot[HOST_S_PACEMAKER] = HOST_BOOT_OFF;
	only(FINDING_WARNING, "service pacemaker is not started at boot");
	well(state);
	host.system.boot[HOST_S_VMTWIND] = HOST_BOOT_ABSENT;
	only(FINDING_ERROR, "service vmtwind is not installed");
	well(state);
	host.system.boot[HOST_S_GUESTS] = HOST_BOOT_ON;
	only(FINDING_WARNING, "systemctl disable --now libvirt-guests");
	host.system.guests_only_stop = true;
	host.system.alerts = TRISTATE_NO;
	only(FINDING_WARNING, "would tell nobody");
	well(state);
	host.system.sendmail = TRISTATE_NO;
	only(FINDING_WARNING, "no sendmail");
	well(state);
	host.system.watched = TRISTATE_NO;
	only(FINDING_WARNING, "systemctl restart vmtwin-watch");
	well(state);
	snprintf(host.system.alert_error, sizeof host.system.alert_error,
		 "alert.conf:2: unknown key");
	only(FINDING_WARNING, "alert.conf:2: unknown key");
	well(state);
	host.system.watchdog_error = ENODEV;
	only(FINDING_ERROR, "watchdog = /dev/watchdog of vmtwind.conf: no watchdog device");
	well(state);
	host.system.watchdog_error = ENOENT;
	only(FINDING_ERROR, "No such file or directory");
	hostconf.watchdog[0] = '\0';
	judge();
	assert_int_equal(found.errors, 0);
}

static void test_security(void **state)
{
	host.system.selinux = TRISTATE_YES;
	only(FINDING_ERROR, "setsebool -P virt_use_fusefs on");
	host.system.selinux_fuse = TRISTATE_YES;
	assert_true(has_ok("SELinux: VMs may use FUSE"));
	well(state);
	text(unit[0].directory, "/srv/vm1");
	text(host.vms.domain[0].disk[0].source, "/srv/vm1/disk");
	only(FINDING_WARNING, "AppArmor: directory of unit vm1 = /srv/vm1 is outside");
	text(host.system.apparmor_local, "/srv/vm1/** r,\n");
	assert_true(has_ok("virt-aa-helper names /srv/vm1"));
	text(unit[0].directory, "/srv/vm[1]");
	text(host.vms.domain[0].disk[0].source, "/srv/vm[1]/disk");
	text(host.system.apparmor_local, "\"/srv/vm\\[1\\]/{,**}\" r, # vmtwin: unit vm1\n");
	assert_true(has_ok("virt-aa-helper names /srv/vm[1]"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    CASE(test_versions), CASE(test_daemons),  CASE(test_delays), CASE(test_workers),
	    CASE(test_kernel),	 CASE(test_clock),    CASE(test_boot),	 CASE(test_script),
	    CASE(test_security), CASE(test_releases),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
