// SPDX-License-Identifier: GPL-2.0-or-later
/* Configuration files as people type them, and their plain form. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/conf/alertconf.h"
#include "base/conf/digest.h"
#include "base/conf/hostconf.h"
#include "base/conf/unit_names.h"
#include "base/conf/unitfile.h"
#include "base/unit_paths.h"

static char text[VT_CONF_FILE_MAX];

static void is_rewritten_and_compared(void **)
{
	static const char *const cases[][2] = {
	    {VT_CONF_MARK " MODE='Semi'  # Why\r\n", VT_CONF_MARK " mode=semi  # Why\r\n"},
	    {"On-Guest-Shutdown = Stay off", "on_guest_shutdown = stay_off"},
	    {"allow_unfenced = True\nundo = No", "allow_unfenced = yes\nundo = off"},
	    {"Prefer = HOST-A\nHOSTS = Host-a, b", "prefer = Host-a\nhosts = Host-a, b"},
	    {"hosts = A-1 b\nFENCE.a-1 = x u='A b'", "hosts = A-1 b\nfence.A-1 = x u='A b'"},
	    {"witness = PING: 192.0.2.1, Tcp:192.0.2.2:1",
	     "witness = ping:192.0.2.1 tcp:192.0.2.2:1"},
	    {"start_after = DC Sql-1\nprefer = None", "start_after = dc sql-1\nprefer = none"},
	    {"Directory = '/VM # 1/'\nDomain = Yes", "directory = \"/VM # 1\"\ndomain = Yes"},
	    {"resync_max_mbps = 100 Mbit/s", "resync_max_mbps = 100"},
	    {"Start_Alone_After_S = 5 MIN", "start_alone_after_s = 300"},
	    {"start_alone_after_s = 0\nprefer = off\nundo = yes\nresync_max_mbps = 1 MB/s", NULL},
	};
	char typed[VT_DIGEST_MAX], plain[VT_DIGEST_MAX];
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		vt_unitconf_make_plain(strcpy(text, cases[i][0]), cases[i][0]);
		assert_string_equal(text, cases[i][cases[i][1] != NULL]);
		assert_int_equal(vt_digest_conf(cases[i][0], "f", typed, NULL), 0);
		assert_int_equal(vt_digest_conf(text, "f", plain, NULL), 0);
		assert_string_equal(typed, plain);
	}
}

static void a_change_makes_the_file_plain(void **)
{
	strcpy(text, "Directory = /vm\nHOSTS = a b\nMODE = Sync\nUndo = off\n");
	assert_int_equal(vt_unitfile_edit(text, "vm1", "f", "Mode=SEMI\nUNDO=\nprefer=B\n", NULL),
			 0);
	assert_string_equal(text, "directory = /vm\nhosts = a b\nmode = semi\nprefer = b\n");
	assert_int_equal(vt_unitfile_check_changes("STORE=/a\n", NULL), -EINVAL);
}

static void only_lines_that_exist_are_named(void **)
{
	struct vt_fail fail = {};
	strcpy(text, "directory = /vm\nhosts = a b\n");
	assert_int_equal(vt_unitfile_edit(text, "vm1", "f", "mode=x\n", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "new file: mode = 'x'"));
	assert_int_equal(vt_unitfile_edit(text, "vm1", "f", "undo=off\n", &fail), -EINVAL);
	assert_non_null(strstr(fail.text, "f:3: mode = 'x'"));
}

static void the_other_files(void **)
{
	struct vt_hostconf host;
	struct vt_alertconf alert;
	assert_int_equal(vt_hostconf_parse(&host, "Witness = Ping:192.0.2.1\nSELF_FENCE = on", "f",
					   NULL),
			 0);
	assert_true(host.self_fence && host.witness.count == 1);
	assert_int_equal(vt_alertconf_parse(&alert, "ALERT = Ops@example.org\nPatience_S = 5 Min",
					    "f", NULL),
			 0);
	assert_string_equal(alert.target[0].text, "Ops@example.org");
	assert_int_equal(alert.patience_s, 300);
}

static void vms_stand_for_their_units(void **)
{
	static const char *const units[][2] = {{"a", "Win10"},
					       {"b", "web test"},
					       {"c", "WEB"},
					       {"web", "a"}};
	static const char *const cases[][2] = {
	    {"Win10", "a"},
	    {"web,win10", "a web"},
	    {"web test", "b"},
	    {"web, test", "web"},
	    {"WEB", "c"},
	    {"a", "a"},
	    {"'web 2' \"Web Test\"", "b"},
	    {"Win1 Win100", ""},
	};
	char dir[] = "/tmp/vmtwin-test-plain-XXXXXX";
	struct vt_unitconf conf;
	assert_non_null(mkdtemp(dir));
	for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
		snprintf(text, sizeof text, "directory = /vm\nhosts = a b\ndomain = %s",
			 units[i][1]);
		assert_int_equal(vt_unitconf_parse(&conf, units[i][0], text, "f", NULL), 0);
		assert_int_equal(vt_unitconf_save(&conf, text, dir, NULL), 0);
	}
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		vt_units_named(dir, strcpy(text, cases[i][0]), sizeof text);
		assert_string_equal(text, cases[i][1]);
	}
	for (size_t i = 0; i < sizeof units / sizeof units[0]; i++)
		unlink(VT_UNIT_FILE(dir, units[i][0]));
	assert_int_equal(rmdir(dir), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(is_rewritten_and_compared),
	    cmocka_unit_test(a_change_makes_the_file_plain),
	    cmocka_unit_test(only_lines_that_exist_are_named),
	    cmocka_unit_test(the_other_files),
	    cmocka_unit_test(vms_stand_for_their_units),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
