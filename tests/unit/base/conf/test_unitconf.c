// SPDX-License-Identifier: GPL-2.0-or-later
/* The unit file: what is understood, what is refused and in which words. */
#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/text/nearest.h"
#include "base/conf/unitconf.h"

#define GOOD "directory = /vm/vm1\nhosts = b a\n"

static void test_defaults(void **)
{
	struct vt_unitconf c;
	struct vt_fail fail = {};
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD, "f", &fail), 0);
	assert_string_equal(c.name, "vm1");
	assert_string_equal(c.directory, "/vm/vm1");
	assert_string_equal(c.store, "/vm/.vmtwin/vm1");
	assert_string_equal(c.domain, "vm1");
	assert_string_equal(c.hosts[0], "b");
	assert_string_equal(c.hosts[1], "a");
	assert_int_equal(c.mode, VT_SYNC);
	assert_int_equal(c.port, 7790);
	assert_int_equal(c.link_timeout_ms, 5000);
	assert_int_equal(c.lease_ms, 30000);
	assert_int_equal(c.outdate_timeout_ms, 5000);
}

/* As people, web pages and Windows' editors write it: what is typed, and what is meant. */
static const struct typed {
	const char *text, *directory, *domain, *host;
	unsigned port;
} typed[] = {
    {"\xef\xbb\xbf"
     "directory = /vm/vm1\r\nhosts = b a\r\ndomain = x\r\nport = 7\r\n",
     "/vm/vm1", "x", "b", 7},
    {"directory = /vm/vm1   # its images\nhosts = b a # both\ndomain = x\t#the name\nport = 7 #of "
     "its own\n",
     "/vm/vm1", "x", "b", 7},
    {"directory = \"/vm/vm1\"\nhosts = \"b a\"\ndomain = 'x'  # ours\nport = \"7\"\n", "/vm/vm1",
     "x", "b", 7},
    {"directory\xc2\xa0=\xc2\xa0/vm/vm1\xc2\xa0\nhosts = b\xc2\xa0\xe2\x80\xaf"
     "a\ndomain = \xe3\x80\x80x\nport =\xe2\x80\x89"
     "7\n",
     "/vm/vm1", "x", "b", 7},
    {"directory = /vm/vm1\nhosts = b, a\ndomain = x\nport = 7\nallow_unfenced = No\nmode = Sync\n",
     "/vm/vm1", "x", "b", 7},
    {"directory = /vm/vm1\nhosts = b,a\ndomain = x\nport = 7\n", "/vm/vm1", "x", "b", 7},
    /* what belongs to a name stays in it */
    {"directory = /vm/Shop #2, old\nhosts = b a\ndomain = Main \"Shop\" #1\nport = 7\n",
     "/vm/Shop #2, old", "Main \"Shop\" #1", "b", 7},
    {"directory = \"/vm/a # b\"  # ours\nhosts = b a\ndomain = Jo's\nport = 7\n", "/vm/a # b",
     "Jo's", "b", 7},
    {"directory = /vm/a=b\nhosts = b a\ndomain = a\xc2\xa0"
     "b\nport = 7\n",
     "/vm/a=b",
     "a\xc2\xa0"
     "b",
     "b", 7},
};

static void test_typed(void **)
{
	struct vt_unitconf c;
	struct vt_fail fail = {};
	for (size_t i = 0; i < sizeof typed / sizeof typed[0]; i++) {
		const struct typed *t = &typed[i];
		if (vt_unitconf_parse(&c, "vm1", t->text, "f", &fail) != 0)
			fail_msg("file %zu: %s", i, fail.text);
		assert_string_equal(c.directory, t->directory);
		assert_string_equal(c.domain, t->domain);
		assert_string_equal(c.hosts[0], t->host);
		assert_string_equal(c.hosts[1], "a");
		assert_int_equal(c.port, t->port);
	}
}

/* What is written is read as it was. */
static void test_quotes(void **)
{
	static const struct {
		const char *text, *quotes;
	} cases[] = {{"/vm/a b", ""},
		     {"/vm/a #2", ""},
		     {"Jo's \"Shop\"", ""},
		     {"/vm/a # b", "\""},
		     {"\"x\"", "'"},
		     {"'x'", "\""},
		     {"", ""},
		     {" x", "\""},
		     {"#", "\""},
		     {"a \"b\" # c", "'"},
		     {"a \"b\" # 'c' d", NULL}};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		const char *quotes = vt_conf_quotes(cases[i].text);
		if (!quotes != !cases[i].quotes || (quotes && strcmp(quotes, cases[i].quotes) != 0))
			fail_msg("%s: between %s", cases[i].text, quotes ? quotes : "none");
	}
}

static void test_everything_set(void **)
{
	struct vt_unitconf c;
	struct vt_fail fail = {};
	static const char text[] =
	    "# a comment\n\n\tdirectory=/a b/c \n  hosts =  h1\t h2 \n"
	    "store = /big/s#1\ndomain = My VM\nmode=sync\nport = 1\n"
	    "link_timeout_ms = 60000\nlease_ms=600000\noutdate_timeout_ms = 1000";
	assert_int_equal(vt_unitconf_parse(&c, "v-m.1_x", text, "f", &fail), 0);
	assert_string_equal(c.directory, "/a b/c");
	assert_string_equal(c.store, "/big/s#1");
	assert_string_equal(c.domain, "My VM");
	assert_string_equal(c.hosts[0], "h1");
	assert_string_equal(c.hosts[1], "h2");
	assert_int_equal(c.port, 1);
	assert_int_equal(c.link_timeout_ms, 60000);
	assert_int_equal(c.lease_ms, 600000);
	assert_int_equal(c.outdate_timeout_ms, 1000);
}

static void test_directory_at_the_root(void **)
{
	struct vt_unitconf c;
	assert_int_equal(vt_unitconf_parse(&c, "x", "directory = /x\nhosts = a b\n", "f", NULL), 0);
	assert_string_equal(c.store, "/.vmtwin/x");
}

static const struct {
	const char *text, *message;
} bad_file[] = {
    {"", "f: 'directory' is missing; add a line such as: directory = /var/lib/libvirt/images/vm1"},
    {"directory = /a\n", "f: 'hosts' is missing; add a line such as: hosts = host1 host2"},
    {"hosts = a b\n", "f: 'directory' is missing"},
    {GOOD "directry = /x\n", "f:3: unknown key 'directry': did you mean 'directory'?"},
    {GOOD "prot = 1\n", "f:3: unknown key 'prot': did you mean 'port'?"},
    {GOOD "lease = 1\n", "f:3: unknown key 'lease'"},
    {GOOD "link_timeout = 1\n", "f:3: unknown key 'link_timeout': did you mean 'link_timeout_ms'?"},
    {GOOD "frobnicate = 1\n", "f:3: unknown key 'frobnicate'; the keys are described in"},
    {GOOD "HOSTS = a b\n", "f:3: 'hosts' is already set in line 2"},
    {GOOD "= 1\n", "f:3: unknown key ''"},
    {GOOD "\n# x\nhosts = a b\n", "f:5: 'hosts' is already set in line 2"},
    {GOOD "port\n", "f:3: 'port' is not of the form 'key = value'"},
    {GOOD "port =\n", "f:3: 'port' has no value"},
    {GOOD "port = 0\n", "f:3: port = '0': must be a whole number from 1 to 65535"},
    {GOOD "port = 65536\n", "f:3: port = '65536': must be a whole number"},
    {GOOD "port = -1\n", "f:3: port = '-1': must be a whole number"},
    {GOOD "port = 77x\n", "f:3: port = '77x': must be a whole number"},
    {GOOD "port = 7 7\n", "f:3: port = '7 7': must be a whole number"},
    {GOOD "port = 4294967297\n", "f:3: port = '4294967297': must be a whole number"},
    {GOOD "port = 99999999999999999999999\n", "f:3: port = '99999999999999999999999': must be"},
    {GOOD "lease_ms = 30x\n", "f:3: lease_ms = '30x': must be a whole number from 5000 to 600000"},
    {GOOD "lease_ms = 4999\n", "f:3: lease_ms = '4999': must be a whole number from 5000"},
    {GOOD "link_timeout_ms = 60001\n", "f:3: link_timeout_ms = '60001': must be a whole number"},
    {GOOD "outdate_timeout_ms = 0\n", "f:3: outdate_timeout_ms = '0': must be a whole number"},
    {GOOD "mode = fast\n", "f:3: mode = 'fast': unknown mode; known: sync, semi, flush, async"},
    {GOOD "lag_max_mib = 3\n", "f:3: lag_max_mib = '3': must be a whole number from 4 to 256"},
    {GOOD "lag_max_s = 21\n",
     "f:3: lag_max_s = '21': must be a whole number from 1 to 20 (seconds)"},
    {GOOD "domain = a/b\n", "f:3: domain = 'a/b': a domain's name has no '/'"},
    {GOOD "domain = -x\n", "f:3: domain = '-x': a domain's name has no '/' and does not begin"},
    {"directory = vm1\n", "f:1: directory = 'vm1': must be an absolute path"},
    {"directory = /\n", "f:1: directory = '/': must not be the root directory"},
    {"directory = /a//\n", "f:1: directory = '/a/': must not end with '/'"},
    {"directory = /a//b\n", "f:1: directory = '/a//b': must not contain '//'"},
    {"directory = /a/../b\n", "f:1: directory = '/a/../b': must not contain '.' or '..'"},
    {"directory = /a/.\n", "f:1: directory = '/a/.': must not contain '.' or '..'"},
    {GOOD "store = store\n", "f:3: store = 'store': must be an absolute path"},
    {GOOD "store = /vm/vm1\n", "f:3: the directory and the store must not be inside each other"},
    {GOOD "store = /vm/vm1/s\n", "f:3: the directory and the store must not be inside each other"},
    {GOOD "store = /vm\n", "f:3: the directory and the store must not be inside each other"},
    {"hosts = a\n", "f:1: hosts = 'a': two cluster node names are needed"},
    {"hosts = a a\n", "f:1: hosts = 'a a': the two hosts must differ"},
    {"hosts = a A\n",
     "f:1: hosts = 'a A': the two names must differ in more than upper and lower case"},
    {"hosts = a b c\n", "f:1: hosts = 'a b c': a unit has exactly two hosts"},
    {"hosts = a; b\n", "f:1: hosts = 'a; b': not a node name"},
    {"hosts = a, b, c\n", "f:1: hosts = 'a b c': a unit has exactly two hosts"},
    {GOOD "dom\xc2\xad"
	  "ain = x\n",
     "f:3: control character \\xc2\\xad in the line"},
    {GOOD "\xef\xbb\xbfport = 1\n", "f:3: control character \\xef\\xbb\\xbf in the line"},
    {GOOD "lease\u2013ms = 1\n", "f:3: unknown key 'lease\\xe2\\x80\\x93ms'"},
    {GOOD "port = 7\u00a0790\n", "f:3: port = '7 790': must be a whole number"},
    {GOOD "mode = \u201csync\u201d\n", "f:3: mode = '\\xe2\\x80\\x9csync\\xe2\\x80\\x9d': unknown"},
    {"hosts = a\u20131 b\n", "f:1: hosts = 'a\\xe2\\x80\\x931 b': not a node name"},
    {GOOD "domain = a\rb\n", "f:3: control character \\x0d in the line; remove it"},
    {GOOD "domain = \"\"\n", "f:3: 'domain' has no value"},
    {GOOD "port = # 1\n", "f:3: 'port' has no value"},
    {"hosts = -a b\n", "f:1: hosts = '-a b': not a node name"},
    {GOOD "domain = B\xfcro\n", "f:3: byte \\xfc is not UTF-8"},
    {GOOD "domain = a\x1b[2J\n", "f:3: control character \\x1b in the line"},
    {"\r\r\ndirectory = /a\r\n", "f:1: control character \\x0d in the line; remove it"},
    {"# a comment hides all that follows\r" GOOD,
     "f:1: control character \\x0d in the line; remove it, or if it ends the lines"},
};

static void test_bad_files(void **)
{
	for (size_t i = 0; i < sizeof bad_file / sizeof bad_file[0]; i++) {
		struct vt_unitconf c;
		struct vt_fail fail = {};
		int rc = vt_unitconf_parse(&c, "vm1", bad_file[i].text, "f", &fail);
		const char *want = bad_file[i].message;
		if (rc != -EINVAL || strncmp(fail.text, want, strlen(want)) != 0)
			fail_msg("file %zu: rc %d, said '%s', expected '%s'", i, rc, fail.text,
				 want);
		assert_int_equal(fail.code, -EINVAL);
	}
}

static void test_values_from_options(void **)
{
	static const struct vt_unitconf_value good[] = {{"directory", "/vm/vm1"}, {"hosts", "a b"}};
	static const struct vt_unitconf_value bad[] = {{"directory", "/vm/vm1"}, {"hosts", "a a"}};
	static const struct vt_unitconf_value line[] = {{"directory", "/vm/vm1\nport = 1"}};
	struct vt_unitconf c;
	struct vt_fail fail = {};
	assert_int_equal(vt_unitconf_build(&c, "vm1", good, 2, "create", &fail), 0);
	assert_string_equal(c.store, "/vm/.vmtwin/vm1");
	assert_int_equal(vt_unitconf_build(&c, "vm1", bad, 2, "create", &fail), -EINVAL);
	assert_string_equal(fail.text, "create: hosts = 'a a': the two hosts must differ");
	assert_int_equal(vt_unitconf_build(&c, "vm1", good, 1, "create", &fail), -EINVAL);
	assert_int_equal(vt_unitconf_build(&c, "vm1", line, 1, "create", &fail), -EINVAL);
	assert_string_equal(fail.text, "create: control character in the value of directory");
}

static void test_long_values(void **)
{
	struct vt_unitconf c;
	struct vt_fail fail = {};
	char text[8192];
	snprintf(text, sizeof text, "directory = /%01100d\nhosts = a b\n", 7);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", text, "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "the path is too long"));
	snprintf(text, sizeof text, "directory = /%01000d/x\nhosts = a b\n", 7);
	assert_int_equal(vt_unitconf_parse(&c, "a-rather-long-name", text, "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "set 'store'"));
	snprintf(text, sizeof text, GOOD "domain = %0200d\n", 7);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", text, "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: domain = '0000"));
	snprintf(text, sizeof text, GOOD "# %05000d\n", 7);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", text, "f", &fail), -EINVAL);
	assert_string_equal(fail.text, "f:3: the line is too long (at most 4095 bytes)");
	snprintf(text, sizeof text, "hosts = a %0256d\n", 7);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", text, "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "not a node name"));
}

static void test_unit_names(void **)
{
	char longest[VT_UNIT_NAME_MAX + 2];
	memset(longest, 'a', sizeof longest);
	longest[VT_UNIT_NAME_MAX] = '\0';
	assert_true(vt_unit_name_ok("vm1"));
	assert_true(vt_unit_name_ok("0.a_b-c"));
	assert_true(vt_unit_name_ok(longest));
	longest[VT_UNIT_NAME_MAX] = 'a';
	longest[VT_UNIT_NAME_MAX + 1] = '\0';
	static const char *const bad[] = {"",	 ".",	"..",  ".vm1", "-vm1", "_vm1",
					  "VM1", "a/b", "a b", "a\n",  "../a", "\xc3\xa4"};
	assert_false(vt_unit_name_ok(longest));
	assert_false(vt_unit_name_ok("vmtwind"));
	for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
		struct vt_unitconf c;
		struct vt_fail fail = {};
		assert_false(vt_unit_name_ok(bad[i]));
		assert_int_equal(vt_unitconf_load(&c, "/", bad[i], &fail), -EINVAL);
		assert_non_null(strstr(fail.text, "can't be a unit's name"));
	}
}

static void test_slot_goes_by_name(void **)
{
	struct vt_unitconf c;
	/* as some editors save it */
	assert_int_equal(vt_unitconf_parse(&c, "vm1", "\xef\xbb\xbf" GOOD, "f", NULL), 0);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD, "f", NULL), 0);
	assert_int_equal(vt_unitconf_slot(&c, "a"), 0);
	assert_int_equal(vt_unitconf_slot(&c, "b"), 1);
	assert_int_equal(vt_unitconf_slot(&c, "c"), -ENOENT);
	assert_string_equal(vt_unitconf_peer(&c, "a"), "b");
	assert_string_equal(vt_unitconf_peer(&c, "b"), "a");
	assert_int_equal(vt_unitconf_parse(&c, "vm1", "directory = /d\nhosts = a b\n", "f", NULL),
			 0);
	assert_int_equal(vt_unitconf_slot(&c, "a"), 0);
	assert_int_equal(vt_unitconf_slot(&c, "b"), 1);
}

static int write_file(const char *path, const void *bytes, size_t len)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	ssize_t n = write(fd, bytes, len);
	close(fd);
	return n == (ssize_t)len ? 0 : -1;
}

static void test_save_and_load(void **)
{
	char dir[] = "/tmp/vmtwin-test-XXXXXX";
	char path[128], temp[128];
	struct vt_unitconf c, again;
	struct vt_fail fail = {};
	assert_non_null(mkdtemp(dir));
	snprintf(path, sizeof path, "%s/vm1.conf", dir);
	snprintf(temp, sizeof temp, "%s/.vmtwin.new0", dir);
	assert_int_equal(vt_unitconf_load(&c, dir, "vm1", &fail), -ENOENT);
	assert_non_null(strstr(fail.text, "no unit 'vm1' on this host"));
	assert_int_equal(vt_unitconf_parse(&c, "vm1",
					   GOOD "port = 99\nmode = async\nlag_max_s = 2\n", "f",
					   &fail),
			 0);
	assert_int_equal(write_file(temp, "half", 4), 0); /* left by a save that was killed */
	assert_int_equal(vt_unitconf_save(&c, NULL, dir, &fail), 0);
	assert_int_equal(access(temp, F_OK), -1);
	memset(&again, 0, sizeof again);
	assert_int_equal(vt_unitconf_load(&again, dir, "vm1", &fail), 0);
	assert_string_equal(again.directory, c.directory);
	assert_string_equal(again.store, c.store);
	assert_int_equal(again.mode, VT_ASYNC);
	assert_true(again.lag_max_mib == 16 && again.lag_max_s == 2);
	assert_string_equal(again.hosts[0], "b");
	assert_int_equal(again.port, 99);
	assert_int_equal(vt_unitconf_save(&c, NULL, dir, &fail), -EEXIST);
	assert_int_equal(access(temp, F_OK), -1);
	assert_int_equal(write_file(path, GOOD "\0port = 1", sizeof GOOD + 9), 0);
	assert_int_equal(vt_unitconf_load(&c, dir, "vm1", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, ".conf:3: a NUL byte"));
	assert_int_equal(write_file(path,
				    "\xff\xfe"
				    "a\0=\0b\0",
				    8),
			 0);
	assert_int_equal(vt_unitconf_load(&c, dir, "vm1", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, ".conf:1: a NUL byte (\\x00)"));
	assert_int_equal(truncate(path, 70000), 0);
	assert_int_equal(vt_unitconf_load(&c, dir, "vm1", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "the file is too long"));
	unlink(path);
	assert_int_equal(mkdir(path, 0700), 0);
	assert_int_equal(vt_unitconf_load(&c, dir, "vm1", &fail), -EISDIR);
	rmdir(path);
	rmdir(dir);
	assert_int_equal(vt_unitconf_save(&c, NULL, dir, &fail), -ENOENT);
}

static void test_nearest(void **)
{
	static const char *const known[] = {"create", "status", "log"};
	assert_string_equal(vt_nearest("creaet", known, 3), "create");
	assert_string_equal(vt_nearest("stat", known, 3), "status");
	assert_string_equal(vt_nearest("logs", known, 3), "log");
	assert_null(vt_nearest("", known, 3));
	assert_null(vt_nearest("x", known, 3));
	assert_null(vt_nearest("banana", known, 3));
	assert_null(vt_nearest("create", known, 0));
}

static void test_keys_of_the_cluster(void **)
{
	struct vt_unitconf c;
	struct vt_fail fail = {};
	assert_int_equal(vt_unitconf_parse(&c, "vm1",
					   GOOD "failover = manual\nring0 = 10.0.0.1 "
						"10.0.0.2\nfence.h-1 = fence_x ip=1\n",
					   "f", &fail),
			 0);
	assert_true(c.manual_failover && !c.drbd);
	assert_int_equal(c.resync_max_mbps, 0);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "resync_max_mbps = 800\n", "f", &fail),
			 0);
	assert_int_equal(c.resync_max_mbps, 800);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "resync_max_mbps = 80M\n", "f", &fail),
			 -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: resync_max_mbps = '80M': must be a whole number"));
	assert_int_equal(c.undo, VT_UNDO_AUTO);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "undo = required\n", "f", &fail), 0);
	assert_int_equal(c.undo, VT_UNDO_REQUIRED);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "undo = off\n", "f", &fail), 0);
	assert_int_equal(c.undo, VT_UNDO_OFF);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "undo = yes\n", "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: undo = 'yes': must be auto, required or off"));
	assert_true(c.lag_max_mib == 16 && c.lag_max_s == 5);
	assert_int_equal(vt_unitconf_parse(&c, "vm1",
					   GOOD "mode = async\nlag_max_mib = 64\nlag_max_s = 2\n",
					   "f", &fail),
			 0);
	assert_true(c.mode == VT_ASYNC && c.lag_max_mib == 64 && c.lag_max_s == 2);
	assert_int_equal(vt_unitconf_parse(&c, "vm1",
					   GOOD "lease_ms = 30000\ntiming = "
						"fast\noutdate_timeout_ms = 2500\n",
					   "f", &fail),
			 0);
	assert_true(c.lease_ms == 8000 && c.link_timeout_ms == 2000 &&
		    c.outdate_timeout_ms == 2500);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "storage = drbd\n", "f", &fail), 0);
	assert_true(c.drbd);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "start_after = dc, sql\n", "f", &fail),
			 0);
	assert_string_equal(c.start_after, "dc sql");
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "storage = vmtwin\n", "f", &fail), 0);
	assert_false(c.drbd);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "failover = off\n", "f", &fail),
			 -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: failover = 'off': must be auto or manual"));
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "fence.a = x\nfence.a = y\n", "f",
					   &fail),
			 -EINVAL);
	assert_non_null(strstr(fail.text, "f:4: 'fence.a' is already set in line 3"));
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "fence. = x\n", "f", &fail), -EINVAL);
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "prefr = a\n", "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: unknown key 'prefr': did you mean 'prefer'"));
	assert_int_equal(vt_unitconf_parse(&c, "vm1", GOOD "ring1 =\n", "f", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "no value"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
	    cmocka_unit_test(test_keys_of_the_cluster),
	    cmocka_unit_test(test_defaults),
	    cmocka_unit_test(test_everything_set),
	    cmocka_unit_test(test_typed),
	    cmocka_unit_test(test_quotes),
	    cmocka_unit_test(test_directory_at_the_root),
	    cmocka_unit_test(test_bad_files),
	    cmocka_unit_test(test_values_from_options),
	    cmocka_unit_test(test_long_values),
	    cmocka_unit_test(test_unit_names),
	    cmocka_unit_test(test_slot_goes_by_name),
	    cmocka_unit_test(test_save_and_load),
	    cmocka_unit_test(test_nearest),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
