// SPDX-License-Identifier: GPL-2.0-or-later
/* The site's file: beside unit files, and what it makes of fence devices that can lose power. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "base/conf/unitfile.h"
#include "crm-config/plan/cib/fall_back.h"
#include "crm-config/plan/cib/nvset.h"

#define HOSTS "hosts = a b\n"
#define FAST HOSTS "timing = fast\nwitness = qdevice:192.0.2.9\n"
#define DEVICE(id, agent, hosts, more)                                                         \
	"<primitive id='" id "' class='stonith' type='" agent "'><instance_attributes id='" id \
	"-i'><nvpair id='" id "-h' name='pcmk_host_list' value='" hosts "'/>" more             \
	"</instance_attributes></primitive>"
#define PATIENT "<nvpair id='t' name='pcmk_reboot_timeout' value='40s'/>"
#define BMC DEVICE("bmc", "fence_ipmilan", "a", "")
#define STRIP DEVICE("strip", "fence_apc", "a b", PATIENT)
#define TWIN DEVICE("twin", "fence_vmtwin", "a b", "")

static char dir[] = "/tmp/vmtwin-site-XXXXXX";
static struct config_model model;
static struct vt_fail why;
static xmlDoc *doc;

static int load(const char *site)
{
	return config_model_load_with(&model, site, "site.conf", dir, &why);
}

static void refused(const char *site, const char *text)
{
	assert_true(load(site) < 0);
	assert_non_null(strstr(why.text, text));
}

static int tidy(void **)
{
	char path[sizeof dir + 16];
	snprintf(path, sizeof path, "%s/vm1.conf", dir);
	unlink(path);
	xmlFreeDoc(doc);
	doc = NULL;
	return 0;
}

static void it_needs_no_unit_and_agrees_with_each(void **)
{
	assert_int_equal(load(FAST), 0);
	assert_int_equal(model.site.token_ms, VT_FAST_TOKEN_MS);
	assert_int_equal(load(HOSTS), 0);
	assert_int_equal(config_model_check_fencing(&model, NULL), -EPERM);
	refused(NULL, "no unit");
	refused("timing = fast\n", "'hosts' is missing");
	refused(HOSTS "mode = async\n", "site.conf:2: 'mode' is a setting of one unit");
	assert_int_equal(vt_publish_file(dir, "vm1.conf",
					 "directory = /v/vm1\nhosts = b a\nwitness = "
					 "ping:192.0.2.8\n"),
			 0);
	assert_int_equal(load(HOSTS), 0);
	assert_string_equal(model.site.witness, "ping:192.0.2.8");
	refused(FAST, "witness differs from site.conf:3");
	refused("hosts = a c\n", "those of the site's file are a and c");
}

static void a_fast_unit_can_become_a_normal_one(void **)
{
	const struct vt_unitconf_value values[] = {{"directory", "/v/vm1"},
						   {"hosts", "a b"},
						   {"timing", "fast"}};
	struct vt_unitconf conf;
	assert_int_equal(vt_unitconf_build(&conf, "vm1", values, 3, "options", NULL), 0);
	assert_int_equal(vt_unitconf_save(&conf, NULL, dir, NULL), 0);
	assert_int_equal(vt_unitfile_set(dir, "vm1", "timing=normal", NULL), 1);
	assert_int_equal(vt_unitconf_load(&conf, dir, "vm1", NULL), 0);
	assert_int_equal(conf.lease_ms, 30000);
}

static int fall_back(const char *site, const char *levels)
{
	char text[2048];
	snprintf(text, sizeof text,
		 "<cib><configuration><resources>" BMC STRIP TWIN
		 "</resources><fencing-topology>%s</fencing-topology></configuration></cib>",
		 levels);
	xmlFreeDoc(doc);
	doc = config_tree_parse(text, "test", NULL);
	assert_int_equal(load(site), 0);
	/* The second call must add nothing. */
	int rc = config_configure_fallback_fencing(doc, &model, &why);
	if (rc < 0)
		return rc;
	return config_configure_fallback_fencing(doc, &model, &why);
}

static void has_levels(const char *wanted)
{
	char text[256] = "";
	for (const xmlNode *n = config_section(doc, "fencing-topology")->children; n; n = n->next)
		snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s=%s ",
			 vt_xml_attr(n, "target"), vt_xml_attr(n, "index"),
			 vt_xml_attr(n, "devices"));
	assert_string_equal(text, wanted);
}

static const char *value(const char *id, const char *name)
{
	const xmlNode *device = config_resource_of_id(config_section(doc, "resources"), id);
	const char *meta = config_pair_find(device, "meta_attributes", name);
	return meta ? meta : config_pair_value(device, "instance_attributes", name);
}

static void twin_comes_last_and_the_others_get_a_short_try(void **)
{
	assert_int_equal(fall_back(FAST, ""), 0);
	has_levels("a1=bmc a2=strip a3=twin b1=strip b2=twin ");
	assert_string_equal(value("bmc", "pcmk_reboot_timeout"), "12s");
	assert_string_equal(value("bmc", "pcmk_off_timeout"), "30s");
	assert_string_equal(value("bmc", "pcmk_reboot_retries"), "1");
	assert_string_equal(value("strip", "pcmk_reboot_timeout"), "40s");
	assert_string_equal(value("twin", "pcmk_reboot_timeout"), "");
	assert_int_equal(fall_back(HOSTS "witness = ping:192.0.2.8\n",
				   "<fencing-level id='l' target='a' index='3' "
				   "devices='bmc,strip'/>"),
			 0);
	has_levels("a3=bmc,strip a4=twin b1=strip b2=twin ");
	assert_string_equal(value("bmc", "pcmk_off_timeout"), "20s");
	assert_int_equal(fall_back(FAST, "<fencing-level id='l' target-pattern='.*' index='1' "
					 "devices='bmc,strip'/>"),
			 -EPERM);
}

static void the_last_resort_keeps_its_time(void **)
{
	assert_int_equal(fall_back(HOSTS, ""), 0);
	has_levels("");
	assert_string_equal(value("bmc", "pcmk_reboot_timeout"), "");
	assert_string_equal(value("bmc", "failure-timeout"), "60s");
}

#define ONE_BMC(hosts, ip)                                                              \
	"<cib><configuration><resources>" DEVICE("bmc", "fence_ipmilan", hosts,         \
						 "<nvpair id='ip' name='ip' value='" ip \
						 "'/>") "</resources></configuration></cib>"

static const char *hosts_after(const char *after)
{
	xmlDoc *before = config_tree_parse(ONE_BMC(CONFIG_WRONG_BMC, "192.0.2.1"), "test", NULL);
	xmlFreeDoc(doc);
	doc = config_tree_parse(after, "test", NULL);
	config_keep_disarmed(before, doc);
	xmlFreeDoc(before);
	return value("bmc", "pcmk_host_list");
}

static void a_wrong_bmc_needs_another_address(void **)
{
	assert_string_equal(hosts_after(ONE_BMC("a", "192.0.2.1")), CONFIG_WRONG_BMC);
	assert_string_equal(hosts_after(ONE_BMC("a", "192.0.2.2")), "a");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_teardown(it_needs_no_unit_and_agrees_with_each, tidy),
	    cmocka_unit_test_teardown(a_fast_unit_can_become_a_normal_one, tidy),
	    cmocka_unit_test_teardown(twin_comes_last_and_the_others_get_a_short_try, tidy),
	    cmocka_unit_test_teardown(the_last_resort_keeps_its_time, tidy),
	    cmocka_unit_test_teardown(a_wrong_bmc_needs_another_address, tidy),
	};
	int failed = 1;
	if (mkdtemp(dir))
		failed = cmocka_run_group_tests(tests, NULL, NULL);
	rmdir(dir);
	return failed;
}
