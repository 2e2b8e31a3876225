// SPDX-License-Identifier: GPL-2.0-or-later
/* What is made of the tools' exit codes and XML. tests/plan holds the forecast against the real
 * scheduler. */
#include "tests/unit/unit.h"

#include <stdlib.h>

#include "base/conf/unitconf.h"
#include "cluster/pacemaker/forecast.h"
#include "cluster/pacemaker/tools.h"

#define NOW                                                                  \
	"<cluster_status><resources><resource id='vm1' active='true'><node " \
	"name='a'/></resource></resources></cluster_status>"
#define PLAN(actions) "<r>" NOW "<actions>" actions "</actions></r>"
#define MOVE "<rsc_action action='move' resource='vm1' source='a' dest='b'"

static struct forecast plan;
static struct vt_fail why;

static int run(const char *script, int limit_ms)
{
	const struct pacemaker_call call = {.argv = ARGV("/bin/sh", "-c", script),
					    .limit_ms = limit_ms};
	return pacemaker_run(&call, &why);
}

static void late_is_not_refused(void **)
{
	assert_int_equal(run("exec sleep 600", 1), PACEMAKER_LATE);
	assert_int_equal(run("exit 124", PACEMAKER_JOB_TIMEOUT_MS), PACEMAKER_LATE);
	assert_int_equal(run("echo no such object >&2; exit 105", PACEMAKER_JOB_TIMEOUT_MS),
			 PACEMAKER_REFUSED);
	assert_string_equal(why.text, "sh has ended with exit code 105: no such object");
}

static void a_blocked_action_changes_no_place(void **)
{
	assert_int_equal(forecast_parse(&plan, PLAN(MOVE "/>")), 0);
	assert_true(forecast_runs_on(&plan.then, "vm1", "b"));
	assert_int_equal(forecast_parse(&plan, PLAN(MOVE " blocked='true'/>")), 0);
	assert_true(forecast_runs_on(&plan.then, "vm1", "a"));
	assert_true(forecast_has(&plan, FORECAST_MOVE, "vm1"));
	assert_false(forecast_has(&plan, FORECAST_MOVE, "vm"));
}

static void a_part_of_a_plan_is_none(void **)
{
	char *xml;
	size_t size;
	assert_int_equal(forecast_parse(&plan, PLAN("")), 0);
	assert_int_equal(forecast_parse(&plan, "<r>" NOW "</r>"), -EBADMSG);
	FILE *out = open_memstream(&xml, &size);
	fputs("<r>" NOW "<actions>", out);
	for (int i = 0; i <= FORECAST_ACTIONS_MAX; i++)
		fputs(MOVE "/>", out);
	fputs("</actions></r>", out);
	fclose(out);
	assert_int_equal(forecast_parse(&plan, xml), -EBADMSG);
	free(xml);
}

static void every_vm_and_mirror_may_fail_on_both_hosts(void **)
{
	static struct pacemaker_state crm;
	char *xml;
	size_t size;
	FILE *out = open_memstream(&xml, &size);
	fputs("<r><summary/><failures>", out);
	for (int i = 0; i < 4 * VT_UNITS_MAX; i++)
		fputs("<failure op_key='my_vm_migrate_to_0' task='migrate_to'/>", out);
	fputs("</failures></r>", out);
	fclose(out);
	assert_int_equal(pacemaker_parse(&crm, xml), 0);
	assert_int_equal(crm.failures, 4 * VT_UNITS_MAX);
	assert_string_equal(crm.failure[crm.failures - 1].rsc, "my_vm");
	free(xml);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(late_is_not_refused),
	    cmocka_unit_test(a_blocked_action_changes_no_place),
	    cmocka_unit_test(a_part_of_a_plan_is_none),
	    cmocka_unit_test(every_vm_and_mirror_may_fail_on_both_hosts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
