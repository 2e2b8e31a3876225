// SPDX-License-Identifier: GPL-2.0-or-later
/* What is read of crm_simulate's output. The texts are Pacemaker 2.1.5's, shortened. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/conf/duration.h"
#include "cluster/master/fencing/next_steps.h"

#define GRAPH(timeout) "<transition_graph cluster-delay=\"60s\" stonith-timeout=\"" timeout "\">\n"
#define FENCE "<crm_event id=\"1\" operation=\"stonith\" on_node=\"host2\" on_node_uuid=\"2\""
#define FENCING(settings) "<action_set>\n " FENCE ">\n <attributes " settings "/>\n</crm_event>\n"
#define OP(operation, type, unit)                                                                \
	"<action_set>\n <rsc_op id=\"7\" operation=\"" operation "\" on_node=\"host1\">\n"       \
	"<primitive id=\"sql\" long-id=\"g:sql\" class=\"ocf\" provider=\"vmtwin\" type=\"" type \
	"\"/>\n <attributes CRM_meta_unit=\"vm1\" unit=\"" unit "\"/>\n</rsc_op>\n"

static void fencing_is_as_configured(void **)
{
	struct master_next_fencing f;
	assert_true(
	    master_next_fences(GRAPH("60s") FENCING("CRM_meta_stonith_action=\"reboot\""), 2, &f));
	assert_string_equal(f.node, "host2");
	assert_true(!f.off && f.delay_s == 0 && f.timeout_s == 60);
	assert_true(master_next_fences(GRAPH("2min")
					   FENCING("CRM_meta_priority_fencing_delay=\"15\" "
						   "CRM_meta_stonith_action=\"off\""),
				       0, &f));
	assert_true(f.off && f.delay_s == 15 && f.timeout_s == 120);
	assert_true(master_next_fences(GRAPH("99999999999999999999h") FENCING(""), 2, &f));
	assert_int_equal(f.timeout_s, VT_TIME_MAX_S);
	assert_true(master_next_fences(GRAPH("25h") FENCING(""), 2, &f));
	assert_int_equal(f.timeout_s, VT_TIME_MAX_S);
	assert_true(master_next_fences(GRAPH("1w") FENCING(""), 2, &f));
	assert_int_equal(f.timeout_s, 60);
	assert_true(master_next_fences(GRAPH("15sek") FENCING(""), 2, &f));
	assert_int_equal(f.timeout_s, 60);
	assert_true(master_next_fences(GRAPH("-5") FENCING(""), 2, &f));
	assert_int_equal(f.timeout_s, 60);
}

static void what_is_no_fencing(void **)
{
	struct master_next_fencing f;
	assert_false(master_next_fences("", 0, &f));
	assert_false(master_next_fences(GRAPH("60s") FENCING(""), 1, &f));
	assert_false(
	    master_next_fences(GRAPH("60s") FENCING("CRM_meta_stonith_action=\"on\""), 2, &f));
	assert_false(
	    master_next_fences(GRAPH("60s") OP("stop", "vm", "vm1") "<trigger>" FENCE "/>", 2, &f));
	assert_false(master_next_fences("<action_set><crm_event operation=\"do_shutdown\" "
					"on_node=\"host2\" on_node_uuid=\"2\">",
					2, &f));
}

static void a_vm_is_found_by_its_unit(void **)
{
	char id[MASTER_NEXT_ID];
	assert_true(
	    master_next_starts_vm(OP("start", "vm", "vm10") OP("start", "vm", "vm1"), "vm1", id));
	assert_string_equal(id, "sql");
	assert_false(master_next_starts_vm(OP("start", "vm", "vm10"), "vm1", id));
	assert_false(
	    master_next_starts_vm(OP("stop", "vm", "vm1") OP("start", "mirror", "vm1"), "vm1", id));
	assert_false(master_next_starts_vm("<action_set>", "vm1", id));
}

static void any_instance_may_have_failed(void **)
{
	const char *report = "<resource id=\"m\" role=\"Unpromoted\" failed=\"false\"/>"
			     "<resource id=\"m\" role=\"Promoted\" failed=\"true\"/>"
			     "<resource id=\"vm1\" role=\"Stopping\" failed=\"false\"/>"
			     "<resource id=\"vm2\" role=\"Started\" failed=\"true\"/>";
	assert_true(master_next_has_failed(report, "m"));
	assert_false(master_next_has_failed(report, "vm1"));
	assert_true(master_next_is_stopping(report, "vm1"));
	assert_false(master_next_is_stopping(report, "vm2"));
}

static void a_node_that_joins(void **)
{
	assert_true(master_next_node_joins(
	    "<node id=\"1\" pending=\"false\"/><node id=\"2\" pending=\"true\"/>"));
	assert_false(master_next_node_joins(
	    "<node id=\"1\" pending=\"false\"/><resource pending=\"true\"/>"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(fencing_is_as_configured),
	    cmocka_unit_test(what_is_no_fencing),
	    cmocka_unit_test(a_vm_is_found_by_its_unit),
	    cmocka_unit_test(any_instance_may_have_failed),
	    cmocka_unit_test(a_node_that_joins),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
