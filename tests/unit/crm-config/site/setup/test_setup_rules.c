// SPDX-License-Identifier: GPL-2.0-or-later
/* What vmtwin setup may remove, which BMC it trusts, and what it changes in /etc/hosts. */
#include "tests/unit/unit.h"

#include "crm-config/site/setup/rules.h"

#define NODE(name, address) "node {\nname: " name "\nring0_addr: " address "\n}\n"
#define CONF(name, nodes) "totem {\ncluster_name: " name "\n}\nnodelist {\n" nodes "}\n"
#define DEBIANS NODE("node1", "127.0.0.1")

static enum setup_found judge(const char *text, unsigned resources)
{
	static struct config_corosync conf;
	assert_int_equal(config_corosync_parse(&conf, text, "corosync.conf", NULL), 0);
	return setup_judge_cluster(&conf, resources, "a", "b");
}

static void only_debians_empty_cluster_may_go(void **)
{
	assert_int_equal(judge(CONF("debian", DEBIANS), 0), SETUP_DEBIAN);
	assert_int_equal(judge(CONF("debian", DEBIANS), 1), SETUP_FOREIGN);
	assert_int_equal(judge(CONF("mine", DEBIANS), 0), SETUP_FOREIGN);
	assert_int_equal(judge(CONF("debian", NODE("a", "192.0.2.1")), 0), SETUP_FOREIGN);
	assert_int_equal(judge(CONF("debian", DEBIANS NODE("c", "192.0.2.3")), 0), SETUP_FOREIGN);
	assert_int_equal(judge(CONF("debian", NODE("b", "192.0.2.2") NODE("a", "192.0.2.1")), 3),
			 SETUP_PAIR);
	assert_int_equal(setup_judge_cluster(NULL, 0, "a", "b"), SETUP_NOTHING);
	assert_int_equal(setup_judge_cluster(NULL, 1, "a", "b"), SETUP_FOREIGN);
}

static void a_bmc_is_right_if_it_alone_has_noticed(void **)
{
	static const enum setup_wiring wanted[3][3] = {
	    [SETUP_OFF][SETUP_ON] = SETUP_RIGHT,
	    [SETUP_OFF][SETUP_SILENT] = SETUP_RIGHT,
	    [SETUP_ON][SETUP_OFF] = SETUP_SWAPPED,
	};
	for (int stopped = SETUP_SILENT; stopped <= SETUP_OFF; stopped++)
		for (int running = SETUP_SILENT; running <= SETUP_OFF; running++)
			assert_int_equal(setup_judge_bmcs(stopped, running),
					 wanted[stopped][running]);
}

static void a_bmc_is_right_if_it_has_the_uuid_of_its_host_alone(void **)
{
	const char *one = "00112233-4455-6677-8899-aabbccddeeff";
	const char *two = "00112233-4455-6677-8899-aabbccddee01";
	const char *orders[] = {" 00 11 22 33 44 55 66 77 88 99 aa bb cc dd ee ff",
				" 33 22 11 00 55 44 77 66 88 99 aa bb cc dd ee ff\n",
				" ff ee dd cc bb aa 99 88 77 66 55 44 33 22 11 00"};
	for (int i = 0; i < 3; i++) {
		assert_int_equal(setup_judge_uuid(orders[i], one, two), SETUP_RIGHT);
		assert_int_equal(setup_judge_uuid(orders[i], two, one), SETUP_SWAPPED);
		assert_int_equal(setup_judge_uuid(orders[i], one, one), SETUP_UNPROVEN);
		assert_int_equal(setup_judge_uuid(orders[i], one, ""), SETUP_UNPROVEN);
	}
	assert_int_equal(setup_judge_uuid("", one, two), SETUP_UNPROVEN);
	assert_int_equal(setup_judge_uuid("ff112233-4455-6677-8899-aabbccddeeff", one, two),
			 SETUP_UNPROVEN);
}

static void corrects(const char *before, const char *after)
{
	char text[256] = "";
	FILE *out = fmemopen(text, sizeof text, "w");
	assert_non_null(out);
	bool found = setup_correct_hosts(out, before, "host1", "192.0.2.1");
	fclose(out);
	assert_int_equal(found, after != NULL);
	assert_string_equal(text, after ? after : before);
}

static void only_the_installers_line_is_corrected(void **)
{
	corrects("127.0.0.1 localhost\n127.0.1.1\thost1.example.org\tHost1 # me\n\n::1 six",
		 "127.0.0.1 localhost\n192.0.2.1\thost1.example.org\tHost1 # me\n\n::1 six");
	corrects("127.0.1.1 host1", "192.0.2.1 host1");
	corrects("127.0.0.1 localhost host1\n", NULL);
	corrects("127.0.1.1 host10 # host1\n# 127.0.1.1 host1\n127.0.1.10 host1\n", NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_debians_empty_cluster_may_go),
	    cmocka_unit_test(a_bmc_is_right_if_it_alone_has_noticed),
	    cmocka_unit_test(a_bmc_is_right_if_it_has_the_uuid_of_its_host_alone),
	    cmocka_unit_test(only_the_installers_line_is_corrected),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
