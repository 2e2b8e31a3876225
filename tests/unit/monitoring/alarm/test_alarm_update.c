// SPDX-License-Identifier: GPL-2.0-or-later
/* An update's record, from Pacemaker's answer to the alarm. */
#include "tests/unit/monitoring/alarm/mail.h"

#define NODE(value) "<node><attribute name='vmtwin_update' value='" value "'/></node>"
#define ANSWER(nodes) "<a><summary/><node_attributes>" nodes "</node_attributes></a>"

static void the_record_keeps_its_form(void **)
{
	static const char value[] = "1 host2 install 2sbl 900 1800000000 f1 apt-get has failed";
	char text[VT_UPDATE_TEXT];
	struct vt_update u = vt_update_read(value);
	assert_true(u.step == VT_UPDATE_INSTALL && u.second && u.restart && u.reboot && u.late);
	assert_string_equal(vt_update_value(&u, text), value);
	assert_int_equal(vt_update_read("2 host2 install 1 900 1 1").step, VT_UPDATE_NONE);
	assert_int_equal(vt_update_read("1 host2 install").step, VT_UPDATE_NONE);
}

static void the_second_turn_counts(void **)
{
	pacemaker_parse(&crm, ANSWER(NODE("1 b begin 2 9 9 0") NODE("1 a trial 1 9 9 1")));
	assert_string_equal(crm.update.host, "b");
	pacemaker_parse(&crm, ANSWER(NODE("1 a trial 1 9 9 1") NODE("1 b begin 2 9 9 0")));
	assert_string_equal(crm.update.host, "b");
	pacemaker_parse(&crm, ANSWER(""));
	assert_int_equal(crm.update.step, VT_UPDATE_NONE);
}

static void no_package_is_installed_without_a_new_standby(void **)
{
	for (enum vt_update_step step = VT_UPDATE_BEGIN; step < VT_UPDATE_STEPS; step++) {
		struct vt_update u = {.step = step, .why = "trouble"};
		vt_update_resume(&u, false, 1000);
		assert_int_equal(u.step,
				 step < VT_UPDATE_RETURN ? VT_UPDATE_BEGIN : VT_UPDATE_RETURN);
		assert_false(vt_update_is_stuck(&u, 1000) || u.late);
		vt_update_resume(&u, true, 1000);
		assert_int_equal(u.step, VT_UPDATE_BEGIN);
	}
}

static void a_late_host_is_one_alarm_until_a_person_goes_on(void **)
{
	begin(2);
	crm.nodes = 1;
	crm.node[0] = (struct pacemaker_node){.name = "host1", .online = true};
	crm.update = (struct vt_update){.host = "host1", .boot_s = 15 * MINUTE};
	site.standby[1] = true;
	vt_update_enter(&crm.update, VT_UPDATE_REBOOT, site.now, 0);
	pass(14 * MINUTE);
	nothing_told();
	pass(2 * MINUTE);
	told_only("host1 (first of two) is still rebooting");
	last_has("only one copy");
	vt_update_enter(&crm.update, VT_UPDATE_RETURN, site.now, 0);
	pass(10 * MINUTE);
	nothing_told();
	vt_update_resume(&crm.update, false, site.now);
	pass(MINUTE);
	told_only("The update goes on");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_record_keeps_its_form),
	    cmocka_unit_test(the_second_turn_counts),
	    cmocka_unit_test(no_package_is_installed_without_a_new_standby),
	    cmocka_unit_test(a_late_host_is_one_alarm_until_a_person_goes_on),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
