// SPDX-License-Identifier: GPL-2.0-or-later
/* The device that delays a BMC: when it is configured, and how its level is read. */
#include "tests/unit/unit.h"

#include "crm-config/plan/cib/element.h"
#include "crm-config/plan/cib/nvset.h"
#include "crm-config/plan/cib/outage.h"
#include "crm-config/plan/cib/read.h"
#include "crm-config/plan/cib/tree.h"

static struct config_model model;
static struct config_cib cib;

static xmlDoc *site(void)
{
	return vt_xml_read("<cib><configuration><crm_config/><nodes/><resources>"
			   "<primitive id='bmc' class='stonith' type='fence_ipmilan'/>"
			   "<primitive id='twin' class='stonith' type='fence_vmtwin'/>"
			   "</resources><constraints/><fencing-topology>"
			   "<fencing-level id='a' target='h1' index='1' devices='bmc'/>"
			   "<fencing-level id='b' target='h1' index='2' devices='twin'/>"
			   "</fencing-topology></configuration><status/></cib>");
}

static xmlNode *first_level(xmlDoc *doc)
{
	return xmlFirstElementChild(config_section(doc, "fencing-topology"));
}

static xmlNode *delay(xmlDoc *doc)
{
	return config_resource_of_id(config_section(doc, "resources"), "wait-bmc");
}

static const char *configured(xmlDoc *doc, bool pauses, bool device)
{
	model.site.device_host[0] = device ? 'q' : '\0';
	config_outage_configure(doc, &model,
				&(struct config_wanted){.site = true, .pauses = pauses});
	return vt_xml_attr(first_level(doc), "devices");
}

static unsigned levels(const xmlDoc *doc)
{
	struct vt_fail fail;
	assert_int_equal(config_cib_read(&cib, doc, "test", &fail), 0);
	return cib.levels;
}

static void it_needs_pauses_and_a_quorum_device(void **)
{
	xmlDoc *doc = site();
	assert_string_equal(configured(doc, true, false), "bmc");
	assert_string_equal(configured(doc, true, true), "wait-bmc,bmc");
	assert_string_equal(configured(doc, true, true), "wait-bmc,bmc");
	assert_true(config_is_delay(delay(doc)));
	assert_string_equal(configured(doc, false, true), "bmc");
	assert_null(delay(doc));
	xmlFreeDoc(doc);
}

static void a_device_that_is_asked_runs_one_action_at_a_time(void **)
{
	static const char kind[] = "instance_attributes", limit[] = "pcmk_action_limit";
	xmlDoc *doc = site();
	xmlNode *bmc = config_resource_of_id(config_section(doc, "resources"), "bmc"),
		*twin = config_resource_of_id(config_section(doc, "resources"), "twin");
	element_param(bmc, limit, "2");
	element_param(twin, limit, "-1");
	configured(doc, true, false);
	assert_string_equal(config_pair_value(bmc, kind, limit), "2");
	configured(doc, true, true);
	assert_string_equal(config_pair_value(bmc, kind, limit), "1");
	assert_string_equal(config_pair_value(twin, kind, limit), "-1");
	/* Each apply first merges the site's file, which has the higher limit. */
	vt_xml_set(config_nvpair(vt_xml_child(bmc, kind), limit), "value", "2");
	configured(doc, true, true);
	assert_string_equal(config_pair_value(bmc, kind, limit), "1");
	xmlFreeDoc(doc);
}

static void a_level_that_always_fails_does_not_count(void **)
{
	xmlDoc *doc = site();
	configured(doc, true, true);
	assert_int_equal(levels(doc), 2);
	assert_string_equal(cib.level[0].device[0], "bmc");
	vt_xml_set(first_level(doc), "devices", "wait-bmc");
	assert_int_equal(levels(doc), 1);
	assert_string_equal(cib.level[0].device[0], "twin");
	vt_xml_set(first_level(doc), "devices", "wait-bmc,bmc");
	element_meta(delay(doc), "target-role", "Stopped");
	assert_int_equal(levels(doc), 1);
	xmlFreeDoc(doc);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(it_needs_pauses_and_a_quorum_device),
	    cmocka_unit_test(a_device_that_is_asked_runs_one_action_at_a_time),
	    cmocka_unit_test(a_level_that_always_fails_does_not_count),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
