// SPDX-License-Identifier: GPL-2.0-or-later
/* What vmtwin writes among the site's own rules for virt-aa-helper. tests/ctl lets AppArmor's
 * parser read it. */
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/text/shell.h"
#include "vm/unit/apparmor.h"
#include "tests/unit/unit.h"

static char dir[64], profile[128], local[128];

static void put(const char *path, const char *text)
{
	FILE *f = fopen(path, "w");
	assert_non_null(f);
	fputs(text, f);
	int closed = fclose(f);
	assert_int_equal(closed, 0);
}

static int setup(void **)
{
	snprintf(dir, sizeof dir, "/tmp/vmtwin-apparmor-XXXXXX");
	assert_non_null(mkdtemp(dir));
	snprintf(profile, sizeof profile, "%s/usr.lib.libvirt.virt-aa-helper", dir);
	snprintf(local, sizeof local, "%s/local/usr.lib.libvirt.virt-aa-helper", dir);
	put(profile, "");
	return 0;
}

static int teardown(void **)
{
	char path[80];
	unlink(local);
	unlink(profile);
	snprintf(path, sizeof path, "%s/local", dir);
	rmdir(path);
	return rmdir(dir);
}

static void wrote(int rc, const char *unit, const char *directory, const char *rules)
{
	struct vt_fail fail = {};
	char text[1000];
	assert_int_equal(apparmor_write(dir, unit, directory, &fail), rc);
	assert_int_equal(vt_read_file(local, text, sizeof text, &fail), 0);
	assert_string_equal(text, rules);
}

static void test_units_and_site(void **)
{
	wrote(1, "vm1", "/vm/1", "\"/vm/1/{,**}\" r, # vmtwin: unit vm1\n");
	put(local,
	    "/site/** r,\n\"/vm/1/{,**}\" r, # vmtwin: unit vm1\n# the end"); /* an editor left no
										 line end */
	wrote(1, "vm", "/vm/0",
	      "/site/** r,\n\"/vm/1/{,**}\" r, # vmtwin: unit vm1\n# the end\n\"/vm/0/{,**}\" r, # "
	      "vmtwin: unit vm\n");
	wrote(0, "vm", "/vm/0",
	      "/site/** r,\n\"/vm/1/{,**}\" r, # vmtwin: unit vm1\n# the end\n\"/vm/0/{,**}\" r, # "
	      "vmtwin: unit vm\n");
	wrote(1, "vm1", NULL, "/site/** r,\n# the end\n\"/vm/0/{,**}\" r, # vmtwin: unit vm\n");
	wrote(0, "vm1", NULL, "/site/** r,\n# the end\n\"/vm/0/{,**}\" r, # vmtwin: unit vm\n");
}

static void test_units_at_once(void **)
{
	enum { UNITS = 12 };
	char text[1000];
	int gate[2], status;
	assert_int_equal(pipe(gate), 0);
	for (int i = 0; i < UNITS; i++) {
		if (fork() != 0)
			continue;
		close(gate[1]);
		_exit(read(gate[0], text, 1) != 0 ||
		      apparmor_write(dir, VT_WORD("vm%d", i), "/vm", NULL) != 1);
	}
	close(gate[0]);
	close(gate[1]);
	while (wait(&status) > 0)
		assert_int_equal(status, 0);
	assert_int_equal(vt_read_file(local, text, sizeof text, NULL), 0);
	for (int i = 0; i < UNITS; i++)
		assert_non_null(strstr(text, VT_WORD("unit vm%d\n", i)));
}

static void test_any_path(void **)
{
	wrote(1, "vm1", "/a b/[1]{x}*?^\"\\@#",
	      "\"/a b/\\[1\\]\\{x\\}\\*\\?\\^\\\"\\\\@#/{,**}\" r, # vmtwin: unit vm1\n");
}

static void test_without_apparmor(void **)
{
	struct vt_fail fail = {};
	unlink(profile);
	assert_int_equal(apparmor_write(dir, "vm1", "/vm/1", &fail), 0);
	assert_int_equal(access(local, F_OK), -1);
}

static void test_denial_of_one_image(void **)
{
	char folder[80], rules[128], text[256];
	assert_int_equal(apparmor_drop_denial(dir, "1", "/a/base", NULL),
			 0); /* it is not confined */
	snprintf(folder, sizeof folder, "%s/libvirt", dir);
	snprintf(rules, sizeof rules, "%s/libvirt-1.files", folder);
	assert_int_equal(mkdir(folder, 0755), 0);
	put(rules, "  \"/a/base\" rk,\n  deny \"/a/base\" w,\n  deny \"/a/base2\" w,\n  deny "
		   "\"/a/base\" w,\n");
	assert_int_equal(apparmor_drop_denial(dir, "1", "/a/base", NULL), 0);
	assert_int_equal(vt_read_file(rules, text, sizeof text, NULL), 0);
	assert_string_equal(text, "  \"/a/base\" rk,\n  deny \"/a/base2\" w,\n");
	unlink(rules);
	rmdir(folder);
}

#define HEAD "profile libvirt-1 {\n  #include if exists <libvirt/libvirt-1.files>\n"

static void kept_taps(const char *path, const char *expected)
{
	char text[256];
	assert_int_equal(apparmor_keep_taps(dir, "1", getpid(), NULL), 0);
	assert_int_equal(vt_read_file(path, text, sizeof text, NULL), 0);
	assert_string_equal(text, expected);
}

/* This process plays QEMU, with a /dev of its own. */
static void test_taps_of_the_running_vm(void **)
{
	const char *folder = VT_WORD("%s/libvirt", dir), *path = VT_WORD("%s/libvirt-1", folder);
	if (unshare(CLONE_NEWNS) < 0 || mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) < 0 ||
	    mount("none", "/dev", "tmpfs", 0, NULL) < 0)
		skip();
	int tap = open("/dev/tap17", O_RDWR | O_CREAT, 0600),
	    tape = open("/dev/tape", O_RDWR | O_CREAT, 0600);
	assert_int_equal(apparmor_keep_taps(dir, "1", getpid(), NULL), 0); /* it is not confined */
	assert_int_equal(mkdir(folder, 0755), 0);
	put(path, HEAD "  /dev/tap3 rw, # vmtwin: macvtap\n}\n");
	kept_taps(path, HEAD "  /dev/tap17 rw, # vmtwin: macvtap\n}\n");
	close(tap);
	kept_taps(path, HEAD "}\n");
	close(tape);
	umount("/dev");
	unlink(path);
	rmdir(folder);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup_teardown(test_units_and_site, setup, teardown),
	    cmocka_unit_test_setup_teardown(test_units_at_once, setup, teardown),
	    cmocka_unit_test_setup_teardown(test_any_path, setup, teardown),
	    cmocka_unit_test_setup_teardown(test_without_apparmor, setup, teardown),
	    cmocka_unit_test_setup_teardown(test_denial_of_one_image, setup, teardown),
	    cmocka_unit_test_setup_teardown(test_taps_of_the_running_vm, setup, teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
