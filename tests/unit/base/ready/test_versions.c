// SPDX-License-Identifier: GPL-2.0-or-later
/* How the hosts' versions are read, sent and compared. */
#include "tests/unit/unit.h"

#include "base/ready/versions.h"

#define DEBIAN_12                                                        \
	"PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian " \
	"GNU/Linux\"\nVERSION_ID=\"12\"\nID=debian\n"
#define TESTING "NAME=\"Debian GNU/Linux\"\n\nVERSION_CODENAME=forky\nID=debian"

static const struct vt_host_versions older = {.name = "host1",
					      .versions = {"Debian 12", "2.1.5", "3.16.1"}};
static const struct vt_host_versions newer = {.name = "host2",
					      .versions = {"Debian 13", "3.0.0", "3.20.0"}};

static void versions_are_read(void **)
{
	struct vt_versions found =
	    vt_versions_parse(DEBIAN_12, "Pacemaker 2.1.5 (Build: a3f44794f94)\n Supporting "
					 "v3.16.1: agent-manpages\n");
	assert_memory_equal(&found, &older.versions, sizeof found);
	found = vt_versions_parse(TESTING, "");
	assert_string_equal(found.system, "Debian forky");
	assert_string_equal(found.pacemaker, "");
	assert_string_equal(found.feature_set, "");
	assert_string_equal(vt_versions_parse("NAME=", "Supporting v").system, "");
}

static void what_a_peer_sends_is_made_harmless(void **)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_versions_put(&newer.versions, &kv, "peer-");
	vt_kv_add(&kv, "system", "a\033b%0200d", 0);
	struct vt_versions told = vt_versions_take(&kv, "peer-");
	assert_memory_equal(&told, &newer.versions, sizeof told);
	told = vt_versions_take(&kv, "");
	assert_int_equal(strlen(told.system), sizeof told.system - 1);
	assert_null(strchr(told.system, '\033'));
}

static void only_an_older_feature_set_is_refused(void **)
{
	static const struct {
		struct vt_versions joiner, leader;
		bool refused;
	} cases[] = {{{.feature_set = "3.16.1"}, {.feature_set = "3.20.0"}, true},
		     {{.feature_set = "3.9.0"}, {.feature_set = "3.16.1"}, true},
		     {{.feature_set = "3.20.0"}, {.feature_set = "4.0.0"}, true},
		     {{.feature_set = "3.20.0"}, {.feature_set = "3.16.1"}, false},
		     {{.feature_set = "3.16.1"}, {.feature_set = "3.16.2"}, true},
		     {{.feature_set = "3.19.6"}, {.feature_set = "3.19.10"}, true},
		     {{.feature_set = "3.20.1"}, {.feature_set = "3.20.0"}, false},
		     {{.feature_set = "3.19.6"}, {.feature_set = "3.19.6"}, false},
		     {{.feature_set = ""}, {.feature_set = "3.20.0"}, false},
		     {{.feature_set = "3.16.1"}, {.feature_set = "x"}, false}};
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
		assert_int_equal(vt_versions_refused(&cases[i].joiner, &cases[i].leader),
				 cases[i].refused);
}

static void both_hosts_name_the_cost_and_the_cure(void **)
{
	char text[VT_VERSIONS_TEXT], on_peer[VT_VERSIONS_TEXT];
	struct vt_host_versions host1 = older;
	assert_true(vt_versions_compare(&host1, &newer, text));
	assert_true(vt_versions_compare(&newer, &host1, on_peer));
	assert_string_equal(text, on_peer);
	assert_non_null(strstr(text, "3.0.0 on host2, but 2.1.5 on host1. Once host1 is out"));
	assert_non_null(strstr(text, "upgrade host1 to Debian 13 as " VT_UPGRADE_GUIDE));

	host1.outside = true;
	assert_true(vt_versions_compare(&host1, &newer, text));
	assert_non_null(strstr(text, "host1 cannot rejoin the cluster, so"));

	strcpy(host1.versions.pacemaker, newer.versions.pacemaker);
	assert_true(vt_versions_compare(&host1, &newer, text));
	assert_non_null(
	    strstr(text, "feature set of Pacemaker: 3.20.0 on host2, but 3.16.1 on host1"));

	strcpy(host1.versions.feature_set, newer.versions.feature_set);
	assert_true(vt_versions_compare(&newer, &host1, text));
	assert_non_null(strstr(text, "system: Debian 12 on host1, but Debian 13 on host2"));
}

static void equal_or_unknown_versions_are_no_news(void **)
{
	char text[VT_VERSIONS_TEXT];
	assert_false(vt_versions_compare(&older, &older, text));
	assert_false(
	    vt_versions_compare(&older, &(struct vt_host_versions){.name = "host2"}, text));
}

static void a_package_names_its_release(void **)
{
	assert_false(vt_package_is_foreign("0.4.0+20270104.060450+deb12", DEBIAN_12));
	assert_true(vt_package_is_foreign("0.4.0+20270104.060450+deb13", DEBIAN_12));
	assert_true(vt_package_is_foreign("0.4.0+20270104.060450+deb13", TESTING));
	assert_false(vt_package_is_foreign("0.4.0+20270104.060450+deb99", TESTING));
	assert_false(
	    vt_package_is_foreign("0.4.0+1+ubuntu24.04", "ID=ubuntu\nVERSION_ID=\"24.04\"\n"));
	assert_false(vt_package_is_foreign("0.3.0+20261217.220805", DEBIAN_12));
	assert_false(vt_package_is_foreign("0.4.0+20270104.060450+deb13", ""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(versions_are_read),
	    cmocka_unit_test(what_a_peer_sends_is_made_harmless),
	    cmocka_unit_test(only_an_older_feature_set_is_refused),
	    cmocka_unit_test(both_hosts_name_the_cost_and_the_cure),
	    cmocka_unit_test(equal_or_unknown_versions_are_no_news),
	    cmocka_unit_test(a_package_names_its_release),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
