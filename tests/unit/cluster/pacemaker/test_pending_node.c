// SPDX-License-Identifier: GPL-2.0-or-later
/* A node on which only corosync runs is in standby only if somebody has asked for that. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "cluster/pacemaker/state.h"

#define STANDBY(value) \
	"<instance_attributes><nvpair name='standby' value='" value "'/></instance_attributes>"

static struct pacemaker_state crm;

static bool is_in_standby(const char *configured, const char *transient)
{
	char cib[1024];
	const char *status = "<pacemaker-result><summary/><nodes>"
			     "<node name='h1' online='true' standby='true' pending='false'/>"
			     "<node name='h2' online='true' standby='true' pending='true'/>"
			     "</nodes></pacemaker-result>";
	assert_int_equal(pacemaker_parse(&crm, status), 0);
	assert_false(crm.node[1].standby);
	snprintf(cib, sizeof cib,
		 "<cib><configuration><nodes> <node uname='h1'>%s</node> <node uname='h2'>%s</node>"
		 "</nodes></configuration><status><node_state uname='h2'><transient_attributes>%s"
		 "</transient_attributes></node_state></status></cib>",
		 STANDBY("on"), configured, transient);
	pacemaker_parse_standby(&crm, cib);
	assert_true(crm.node[0].standby);
	assert_false(crm.node[1].online);
	return crm.node[1].standby;
}

static void nobody_has_asked(void **)
{
	assert_false(is_in_standby("", ""));
	assert_false(is_in_standby(STANDBY("off"), ""));
}

static void a_real_standby_outlasts_pacemaker(void **)
{
	assert_true(is_in_standby(STANDBY("on"), ""));
	assert_true(is_in_standby(STANDBY("TRUE"), STANDBY("off")));
	assert_true(is_in_standby(STANDBY("off"), STANDBY("on")));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(nobody_has_asked),
	    cmocka_unit_test(a_real_standby_outlasts_pacemaker),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
