// SPDX-License-Identifier: GPL-2.0-or-later
/* Advice fits the host. Each one here is a directory with the files that matter; that needs root.
 */
#include "tests/unit/scratch.h"

#include <fcntl.h>
#include <unistd.h>

#include "base/os/distribution.h"

static int make_hosts(void **)
{
	scratch_make("f() { for file; do install -D /dev/null $file; done; }; "
		     "u=usr/lib/systemd/system; e=etc/systemd/system; "
		     "f debian/etc/debian_version debian/usr/bin/dnf debian/$u/libvirtd.service; "
		     "f new/usr/bin/dnf new/$u/virtqemud.service; cp -r new modular; "
		     "f modular/$u/libvirtd.service; cp -r modular upgraded; "
		     "f modular/$e/multi-user.target.wants/virtqemud.service; "
		     "f upgraded/$e/sockets.target.wants/libvirtd.socket");
	return 0;
}

static void advises(const char *host, const char *expected)
{
	char said[400];
	if (geteuid() != 0)
		skip();
	int root = open("/", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	assert_int_equal(chroot(expand(host)), 0);
	snprintf(said, sizeof said, "%s; %s; %s", VT_INSTALL("iputils-ping"),
		 VT_REINSTALL("drbd-utils"), vt_libvirt_daemon());
	assert_true(fchdir(root) == 0 && chroot(".") == 0);
	close(root);
	assert_string_equal(said, expected);
}

static void packages_and_daemons(void **)
{
	advises("@/debian",
		"apt-get install iputils-ping; apt-get install --reinstall drbd-utils; libvirtd");
	advises("@/new", "dnf install iputils; dnf reinstall drbd-utils; virtqemud");
	advises("@/modular", "dnf install iputils; dnf reinstall drbd-utils; virtqemud");
	advises("@/upgraded", "dnf install iputils; dnf reinstall drbd-utils; libvirtd");
}

int main(void)
{
	static const struct CMUnitTest tests[] = {cmocka_unit_test(packages_and_daemons)};
	return cmocka_run_group_tests(tests, make_hosts, scratch_remove);
}
