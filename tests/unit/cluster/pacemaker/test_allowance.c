// SPDX-License-Identifier: GPL-2.0-or-later
/* The time that Pacemaker allows for a move, and what a live move gets of it. */
#include "tests/unit/unit.h"

#include "base/report/move_time.h"
#include "base/text/xml.h"
#include "cluster/pacemaker/allowance.h"

#define SHUTDOWN_AT 1000000

/* host1 shuts down. */
static struct pacemaker_shares shares(const char *node, const char *migrate, const char *escalation,
				      long past_s)
{
	char text[2000];
	snprintf(text, sizeof text,
		 "<cib><configuration><crm_config><cluster_property_set>"
		 "<nvpair name='shutdown-escalation' "
		 "value='%s'/></cluster_property_set></crm_config>"
		 "<resources><primitive id='other'><operations><op name='stop' timeout='1s'/>"
		 "</operations></primitive><group><primitive id='vm1'><operations>"
		 "<op name='stop' timeout='10min'/><op name='migrate_to' timeout='%s'/>"
		 "</operations></primitive></group></resources></configuration><status>"
		 "<node_state uname='host1'><transient_attributes><instance_attributes>"
		 "<nvpair name='shutdown' value='%d'/></instance_attributes></transient_attributes>"
		 "</node_state></status></cib>",
		 escalation, migrate, SHUTDOWN_AT);
	xmlDoc *cib = vt_xml_read(text);
	assert_non_null(cib);
	const struct pacemaker_allowance a = pacemaker_allowance_of(cib, "vm1", node);
	xmlFreeDoc(cib);
	return pacemaker_share_out(&a, SHUTDOWN_AT + past_s);
}

#define ARE(live, stop, ...)                                     \
	do {                                                     \
		struct pacemaker_shares s = shares(__VA_ARGS__); \
		assert_int_equal(s.live_s, live);                \
		assert_int_equal(s.stop_s, stop);                \
	} while (0)

static void the_move_gets_what_the_stop_does_not_need(void **)
{
	ARE(6600, 600, "host2", "2h", "", 0);
	ARE(600, 600, "host2", "1200s", "", 0);
	ARE(150, 150, "host2", "300s", "", 0);
	ARE(VT_MOVE_CLUSTER_S, 600, "host2", "soon", "", 0);
	const struct pacemaker_allowance a = pacemaker_allowance_of(NULL, "vm1", "host1");
	assert_int_equal(pacemaker_share_out(&a, 0).stop_s, 900);
}

static void a_hosts_shutdown_limits_both(void **)
{
	ARE(900, 600, "host1", "2h", "", 0);
	ARE(100, 340, "host1", "2h", "", 800);
	ARE(0, 30, "host1", "2h", "", 5000);
	ARE(900, 600, "host1", "2h", "", -5000); /* the clock was set back */
	ARE(450, 540, "host1", "2h", "10min", 0);
	ARE(1350, 600, "host1", "2h", "3h", 0); /* systemd does not wait so long */
	const struct pacemaker_allowance three = {.migrate_s = 7200,
						  .stop_s = 900,
						  .shutdown_s = 1200,
						  .shutdown_at = SHUTDOWN_AT,
						  .others = 2};
	assert_int_equal(pacemaker_share_out(&three, SHUTDOWN_AT + 900).stop_s, 180);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_move_gets_what_the_stop_does_not_need),
	    cmocka_unit_test(a_hosts_shutdown_limits_both),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
