// SPDX-License-Identifier: GPL-2.0-or-later
/* What is said of a VM that does not run: the situations in which an operator asks. */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "cluster/pacemaker/verdict.h"

/* What a situation changes of a cluster that is well. NULL: as usual. */
struct cluster {
	const char *dc, *options, *host1, *host2;
	const char *vm, *vm_on;	 /* more attributes; the host that has it, NULL: none */
	const char *clone;	 /* more attributes of the mirrors */
	const char *promoted_on; /* "": no host */
	const char *devices, *failures, *bans, *history;
};

static struct pacemaker_state the_view, *const crm = &the_view;
static struct vm_verdict verdict;

static void put_resource(FILE *out, const char *id, const char *agent, const char *role,
			 const char *more, const char *host)
{
	fprintf(out, "<resource id='%s' resource_agent='ocf:vmtwin:%s' role='%s' %s active='%s'>",
		id, agent, role, more, host ? "true" : "false");
	if (host)
		fprintf(out, "<node name='%s'/>", host);
	fputs("</resource>", out);
}

static const char * or (const char *given, const char *usual)
{
	return given ? given : usual;
}

/* As crm_mon prints it. */
static char *print(const struct cluster *c)
{
	const char *promoted = c->promoted_on ? c->promoted_on : "host1",
		   *at = promoted[0] ? promoted : NULL, *clone = or (c->clone, "managed='true'");
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	assert_non_null(out);
	fprintf(out, "<pacemaker-result><summary><current_dc %s/><cluster_options %s/></summary>",
		or (c->dc, "present='true' with_quorum='true'"),
		or (c->options,
		    "stonith-enabled='true' maintenance-mode='false' stop-all-resources='false'"));
	fprintf(out, "<nodes><node name='host1' %s/><node name='host2' %s/></nodes><resources>%s",
		or (c->host1, "online='true'"), or (c->host2, "online='true'"),
		or (c->devices, "<resource id='power' resource_agent='stonith:fence_ipmilan' "
				"role='Started' active='true'/>"));
	put_resource(out, "vm1", "vm", c->vm_on ? "Started" : "Stopped",
		     or (c->vm, "managed='true'"), c->vm_on);
	fputs("<clone id='vm1-mirror-clone'>", out);
	put_resource(out, "vm1-mirror", "mirror", "Unpromoted", clone, at ? "host2" : NULL);
	put_resource(out, "vm1-mirror", "mirror", at ? "Promoted" : "Stopped", clone, at);
	fprintf(out,
		"</clone></resources><failures>%s</failures><bans>%s</bans><node_history><node "
		"name='host1'><resource_history "
		"id='vm1'>%s</resource_history></node></node_history></pacemaker-result>",
		or (c->failures, ""), or (c->bans, ""), or (c->history, ""));
	fclose(out);
	return text;
}

static void judge(const struct cluster *c)
{
	char *text = print(c);
	assert_int_equal(pacemaker_parse(crm, text), 0);
	vm_judge(crm, "vm1", "vm1", &verdict);
	free(text);
}

static void is(const struct cluster *c, const char *word, enum vt_colour colour, const char *text,
	       const char *command)
{
	judge(c);
	if (strcmp(vt_vm_names[verdict.state], word) != 0 || verdict.colour != colour ||
	    !strstr(verdict.cause.text, text) || strcmp(verdict.cause.command, command) != 0)
		fail_msg("is '%s' %d '%s' '%s'", vt_vm_names[verdict.state], (int)verdict.colour,
			 verdict.cause.text, verdict.cause.command);
}

/* The VM is off, and one more thing is not as usual. */
#define OFF(...) (&(struct cluster){__VA_ARGS__})
#define RUNS(host, ...) (&(struct cluster){.vm_on = (host), ##__VA_ARGS__})

static void test_there(void **)
{
	is(RUNS("host1"), "running", VT_GREEN, "", "");
	assert_string_equal(verdict.host, "host1");
	is(OFF(.vm = "managed='true' pending='Starting'"), "starting", VT_ORANGE, "", "");
	is(RUNS("host1", .vm = "managed='true' pending='Stopping'"), "stopping", VT_ORANGE, "", "");
	is(RUNS("host1", .vm = "managed='true' target_role='Stopped'"), "stopping", VT_ORANGE, "",
	   "");
	/* what is listed of earlier says nothing of now */
	is(RUNS("host1", .failures = "<failure op_key='vm1_monitor_10000' node='host1' "
				     "exitcode='7' exitreason='it was off'/>"),
	   "running", VT_GREEN, "", "");
}

/* As crm_mon shows an operation that is under way, or has just failed: the resource is active. */
static void test_under_way(void **)
{
	static const char *const cases[][2] = {{"role='Starting'", "starting"},
					       {"role='Stopping'", "stopping"},
					       {"role='Started' failed='true'", "stopping"}};
	char xml[512];
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		snprintf(xml, sizeof xml,
			 "<r><summary/><resources><resource id='vm1' "
			 "resource_agent='ocf:vmtwin:vm' %s managed='true' active='true'><node "
			 "name='h'/></resource></resources>"
			 "<failures><failure op_key='vm1_start_0' node='h' "
			 "exitcode='1'/></failures></r>",
			 cases[i][0]);
		assert_int_equal(pacemaker_parse(crm, xml), 0);
		vm_judge(crm, "vm1", "vm1", &verdict);
		assert_string_equal(vt_vm_names[verdict.state], cases[i][1]);
	}
}

static void test_tied(void **)
{
	judge(OFF(.devices = "<resource id='power' resource_agent='stonith:x'/><resource id='vip' "
			     "managed='true' active='true'><node name='host2'/></resource>"));
	pacemaker_parse_dependencies(crm, "<cib><configuration><resources><primitive id='vm1'/>"
					  "<primitive id='vip'/></resources>"
					  "<constraints><rsc_colocation rsc='vm1' "
					  "with-rsc='vip' "
					  "score='INFINITY'/></constraints></configuration></cib>");
	vm_judge(crm, "vm1", "vm1", &verdict);
	assert_non_null(
	    strstr(verdict.cause.text,
		   "together with vip, which is on host2, but its mirror is promoted on host1"));
	assert_string_equal(verdict.cause.command, "vmtwin-config apply vm1");
}

static void test_paused(void **)
{
	is(RUNS("host1", .failures =
			     "<failure op_key='vm1_monitor_10000' node='host1' exitcode='190' "
			     "exitreason='domain vm1 is paused by a user'/>"),
	   "running", VT_ORANGE, "", "");
	assert_string_equal(verdict.degraded, "domain vm1 is paused by a user");
	is(RUNS("host2", .failures =
			     "<failure op_key='vm1_monitor_10000' node='host1' exitcode='190' "
			     "exitreason='domain vm1 is paused by a user'/>"),
	   "running", VT_GREEN, "", "");
}

#define MONITOR(rc, when)                                                                        \
	"<operation_history task='monitor' interval='10000ms' rc='" rc "' last-rc-change='" when \
	"'/>"
#define GOOD(when) MONITOR("0", when)
#define BAD(when) MONITOR("190", when)

/* The failure stays listed until a cleanup. */
static void test_resumed(void **)
{
	static const char paused[] =
	    "<failure op_key='vm1_monitor_10000' node='host1' exitcode='190' "
	    "exitreason='domain vm1 is paused'/>";
	static const char later[] =
	    GOOD("Fri Dec 18 17:59:59 2026") BAD("Fri Dec 18 18:00:01 2026");
	static const char before[] =
	    BAD("Fri Dec 18 18:00:01 2026") GOOD("Fri Dec 18 18:00:11 2026");
	static const char other_zone[] =
	    BAD("2026-12-31 23:59:59 +01:00") GOOD("2027-01-01 00:00:09 +01:00");
	static const char no_times[] = BAD("soon") GOOD("later");
	is(RUNS("host1", .failures = paused, .history = later), "running", VT_ORANGE, "", "");
	is(RUNS("host1", .failures = paused, .history = before), "running", VT_GREEN, "", "");
	is(RUNS("host1", .failures = paused, .history = other_zone), "running", VT_GREEN, "", "");
	is(RUNS("host1", .failures = paused, .history = no_times), "running", VT_ORANGE, "", "");
}

static void test_switched_off(void **)
{
	is(OFF(.vm = "managed='true' target_role='Stopped'"), "off", VT_ORANGE,
	   "vm1 is set to stay off", "vmtwin start vm1");
	is(OFF(.clone = "managed='true' target_role='Stopped'", .promoted_on = ""), "off",
	   VT_ORANGE, "vm1-mirror-clone is disabled", "pcs resource enable vm1-mirror-clone");
	is(OFF(.options = "stonith-enabled='true' stop-all-resources='true'"), "off", VT_ORANGE,
	   "stop-all-resources", "pcs property set stop-all-resources=false");
	is(OFF(.host1 = "online='true' standby='true'", .host2 = "online='false'",
	       .promoted_on = ""),
	   "off", VT_ORANGE, "host1 is in standby, host2 is offline", "vmtwin unstandby host1");
}

static void test_kept_off(void **)
{
	is(OFF(.dc = "present='true' with_quorum='false'"), "off", VT_RED, "no quorum",
	   "corosync-quorumtool -s");
	is(OFF(.dc = "present='false'"), "off", VT_RED, "is starting", "crm_mon -1");
	is(OFF(.host1 = "online='false' unclean='true'", .promoted_on = ""), "off", VT_RED,
	   "host1 does not answer, and must be fenced first", "vmtwin lost host1");
	is(OFF(.host1 = "online='true' unclean='true'"), "off", VT_RED, "host1 has failed",
	   "pcs stonith history");
	is(OFF(.dc = "present='true' with_quorum='false'", .host2 = "online='false'"), "off",
	   VT_RED, "no quorum without host2", "vmtwin lost host2");
	is(OFF(.devices = ""), "off", VT_RED, "no fence device", "pcs stonith list");
	is(OFF(.options = "stonith-enabled='true' maintenance-mode='true'"), "off", VT_RED,
	   "maintenance mode", "pcs property set maintenance-mode=false");
	is(OFF(.vm = "managed='false'"), "off", VT_RED, "vm1 is not managed",
	   "pcs resource manage vm1");
	is(OFF(.host1 = "online='false'", .host2 = "online='false'", .promoted_on = ""), "off",
	   VT_RED, "does not run on host2", "pcs cluster start host2");
	is(OFF(.promoted_on = ""), "off", VT_RED, "has not promoted the mirror",
	   "vmtwin explain vm1");
	is(OFF(.failures = ""), "off", VT_RED, "no reason is known", "crm_mon -1rf");
}

#define FAILED(rsc, host)                               \
	"<failure op_key='" rsc "_start_0' node='" host \
	"' exitcode='1' exitreason='no such image on " host "'/>"
#define BAN(host) "<ban id='cli-ban-vm1-on-" host "' resource='vm1' node='" host "'/>"

static void test_history(void **)
{
	is(OFF(.failures = FAILED("vm1", "host1") FAILED("vm1", "host2")), "off", VT_RED,
	   "start of vm1 failed on host2: no such image on host2", "pcs resource cleanup vm1");
	is(OFF(.failures = FAILED("vm1", "host1"), .host2 = "online='false'"), "off", VT_RED,
	   "failed on host1", "pcs resource cleanup vm1");
	is(OFF(.failures = FAILED("vm1", "host1")), "off", VT_RED, "no reason is known",
	   "crm_mon -1rf"); /* host2 can have it */
	is(OFF(.host2 = "online='false'",
	       .failures = "<failure op_key='vm1_monitor_10000' node='host1' exitcode='190' "
			   "exitreason='paused'/>"),
	   "off", VT_RED, "no reason is known", "crm_mon -1rf"); /* it was paused once */
	is(OFF(.host2 = "online='false'",
	       .failures = "<failure op_key='vm1_migrate_from_0' task='migrate_from' node='host1' "
			   "exitcode='1' exitreason='no memory'/>"),
	   "off", VT_RED, "migrate_from of vm1 failed on host1", "pcs resource cleanup vm1");
	is(OFF(.bans = BAN("host1") BAN("host2")), "off", VT_ORANGE, "banned from host2",
	   "pcs resource clear vm1");
	is(OFF(.bans = BAN("host2"), .failures = FAILED("vm1", "host1")), "off", VT_RED,
	   "failed on host1", "pcs resource cleanup vm1");
	is(OFF(.promoted_on = "",
	       .failures = FAILED("vm1-mirror", "host1") FAILED("vm1-mirror", "host2")),
	   "off", VT_RED, "start of vm1-mirror failed", "pcs resource cleanup vm1-mirror-clone");
	const char *both = FAILED("vm1-mirror", "host1") FAILED("vm1-mirror", "host2");
	judge(RUNS("host1", .failures = both));
	assert_true(vm_mirror_cause(crm, "vm1", "host2", &verdict.cause));
	assert_string_equal(verdict.cause.command,
			    "pcs resource cleanup vm1-mirror-clone node=host2");
	is(RUNS("host1", .vm = "managed='true' blocked='true'",
		.failures = "<failure op_key='vm1_stop_0' node='host1' exitcode='1' "
			    "exitreason='libvirt hangs'/>"),
	   "?", VT_RED, "stop of vm1 failed on host1: libvirt hangs", "pcs resource cleanup vm1");
	is(RUNS("host1", .host1 = "online='false' unclean='true'"), "?", VT_RED,
	   "host1 does not answer, and must be fenced first", "vmtwin lost host1");
}

/* It runs, and nobody would notice before its host is lost. */
static void test_nowhere_else(void **)
{
	is(RUNS("host1", .bans = BAN("host2")), "running", VT_GREEN, "keeps vm1 off host2",
	   "pcs resource clear vm1");
	is(RUNS("host2", .bans = BAN("host2")), "running", VT_GREEN, "", "");
	is(RUNS("host1", .bans = "<ban id='cli-ban-vm1-mirror-clone-on-host2' "
				 "resource='vm1-mirror-clone' node='host2'/>"),
	   "running", VT_GREEN, "keeps vm1-mirror-clone off host2",
	   "pcs resource clear vm1-mirror-clone");
	is(RUNS("host1", .vm = "managed='true' pending='Stopping'", .bans = BAN("host2")),
	   "stopping", VT_ORANGE, "", "");
}

#define KEPT_OFF(host)                                                                      \
	"<ban id='location-vm1-" host "' resource='vm1' node='" host "' weight='-1000000' " \
	"promoted-only='false'/>"
#define WAS_OFF(host)                                                                          \
	"<failure op_key='vm1_monitor_10000' node='" host "' exitcode='7' exitreason='it was " \
	"off'/>"
#define COUNT(n)                                                                                   \
	"</resource_history><resource_history id='vm1' migration-threshold='3' fail-count='" n "'" \
	">"

/* Typing the command has to bring the VM back. */
static void test_all_hosts(void **)
{
	is(OFF(.host1 = "online='true' standby='true'", .host2 = "online='true' standby='true'",
	       .promoted_on = ""),
	   "off", VT_ORANGE, "host1 is in standby, host2 is in standby",
	   "vmtwin unstandby host1 host2");
	/* the other one's copy is older */
	is(OFF(.host1 = "online='true' standby='true'", .promoted_on = ""), "off", VT_ORANGE,
	   "host1 is in standby", "vmtwin unstandby host1");
	is(OFF(.bans = KEPT_OFF("host1"), .host2 = "online='false'"), "off", VT_RED,
	   "a constraint keeps vm1 off host1", "pcs constraint delete location-vm1-host1");
	is(OFF(.bans = KEPT_OFF("host1") BAN("host2")), "off", VT_ORANGE, "banned from host2",
	   "pcs resource clear vm1");
	is(OFF(.bans = KEPT_OFF("host1")), "off", VT_RED, "no reason is known", "crm_mon -1rf");
}

static void test_threshold(void **)
{
	is(OFF(.failures = WAS_OFF("host1"), .host2 = "online='false'", .history = COUNT("3")),
	   "off", VT_RED, "monitor of vm1 failed on host1: it was off", "pcs resource cleanup vm1");
	/* started again after it: that isn't why it is off now */
	is(OFF(.failures = WAS_OFF("host1"), .host2 = "online='false'", .promoted_on = "",
	       .history = COUNT("1")),
	   "off", VT_RED, "has not promoted the mirror", "vmtwin explain vm1");
}

static void test_reason(void **)
{
	static const char cut[] =
	    "domain vm1 does not start: libvirt: Cannot access storage file "
	    "'/var/lib/libvirt/images/vm1/vm1.qcow2' (as uid:64055, gid:64055)...";
	is(OFF(.host2 = "online='false'",
	       .failures = "<failure op_key='vm1_start_0' node='host1' exitcode='1' "
			   "exitreason='domain vm1 does not start: libvirt: Cannot access storage "
			   "file &amp;apos;/var/lib/libvirt/images/vm1/vm1.qcow2&amp;apos; (as "
			   "uid:64055, gid:64055)'/>"),
	   "off", VT_RED, cut, "pcs resource cleanup vm1");
	/* After this exit code Pacemaker does not try the other host. */
	is(OFF(.failures = "<failure op_key='vm1_start_0' node='host1' exitcode='6' "
			   "exitreason='half done'/>"),
	   "off", VT_RED, "start of vm1 failed on host1: half done", "pcs resource cleanup vm1");
}

static void test_mirror(void **)
{
	struct vm_cause cause;
	judge(OFF(.host2 = "online='true' standby='true'"));
	vm_mirror_cause(crm, "vm1", "host2", &cause);
	assert_string_equal(cause.command, "vmtwin unstandby host2");
	vm_mirror_cause(crm, "vm1", "host1", &cause);
	assert_non_null(strstr(cause.text, "no reason is known"));
	vm_mirror_cause(crm, "vm2", "host1", &cause);
	assert_non_null(strstr(cause.text, "no resource vm2-mirror"));
	assert_string_equal(cause.command, "vmtwin protect vm2");
}

static void test_unknown(void **)
{
	assert_int_equal(pacemaker_parse(crm, ""), -EBADMSG);
	assert_int_equal(pacemaker_parse(crm, "<pacemaker-result><status code='102' message='Not "
					      "connected'/></pacemaker-result>"),
			 -EBADMSG);
	judge(RUNS("host1"));
	vm_judge(crm, "vm2", "win", &verdict);
	assert_int_equal(verdict.colour, VT_UNKNOWN);
	assert_string_equal(verdict.cause.command, "vmtwin protect vm2");
	vm_judge(crm, "unit", "vm1", &verdict); /* a resource with the domain's name */
	assert_string_equal(vt_vm_names[verdict.state], "running");
}

static const char *barred_from_host2(const struct cluster *c)
{
	static struct vm_cause cause;
	judge(c);
	if (vm_is_barred(crm, "vm1", vm_find(crm, "vm1", "vm1"), "host2", &cause))
		return cause.text;
	return "";
}

#define BAN_OF(id, rsc, node, of_role)                    \
	"<ban id='" id "' resource='" rsc "' node='" node \
	"' weight='-1000000' promoted-only='" of_role "'/>"

/* A wrong yes costs the guest of a move by Pacemaker its life. */
static void only_a_person_bars_a_destination(void **)
{
	assert_string_equal(barred_from_host2(
				RUNS("host1", .host2 = "online='true' standby='true'")),
			    "host2 is in standby");
	assert_string_equal(barred_from_host2(
				RUNS("host1", .bans = BAN_OF("cli-ban", "vm1", "host2", "false"))),
			    "vm1 is banned from host2 by an earlier move or ban");
	assert_string_equal(barred_from_host2(
				RUNS("host1", .bans = BAN_OF("cli-ban", "vm1-mirror-clone", "host2",
							     "true"))),
			    "vm1-mirror-clone is banned from host2 by an earlier move or ban");
	assert_string_equal(barred_from_host2(
				RUNS("host1", .host1 = "online='true' standby='true'")),
			    "");
	assert_string_equal(barred_from_host2(
				RUNS("host1", .host2 = "online='true' maintenance='true'")),
			    "");
	const char *const of_others[] = {BAN_OF("cli-ban", "vm1", "host1", "false"),
					 BAN_OF("cli-ban", "vm2", "host2", "false"),
					 BAN_OF("vm1-ping", "vm1-mirror-clone", "host2", "true")};
	for (size_t i = 0; i < sizeof of_others / sizeof of_others[0]; i++)
		assert_string_equal(barred_from_host2(RUNS("host1", .bans = of_others[i])), "");
}

static void a_name_that_cannot_be_shown_leaves_a_command(void **)
{
	is(OFF(.bans = BAN_OF("a\x7f", "vm1", "host1", "false")
		   BAN_OF("b\x7f", "vm1", "host2", "false")),
	   "off", VT_RED, "a constraint keeps vm1 off", "crm_mon -1rf");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(only_a_person_bars_a_destination),
	    cmocka_unit_test(test_there),
	    cmocka_unit_test(test_paused),
	    cmocka_unit_test(test_resumed),
	    cmocka_unit_test(test_switched_off),
	    cmocka_unit_test(test_kept_off),
	    cmocka_unit_test(test_history),
	    cmocka_unit_test(test_mirror),
	    cmocka_unit_test(test_nowhere_else),
	    cmocka_unit_test(test_all_hosts),
	    cmocka_unit_test(test_threshold),
	    cmocka_unit_test(test_reason),
	    cmocka_unit_test(test_unknown),
	    cmocka_unit_test(test_under_way),
	    cmocka_unit_test(test_tied),
	    cmocka_unit_test(a_name_that_cannot_be_shown_leaves_a_command),
	};
	int rc = cmocka_run_group_tests(tests, NULL, NULL);
	return rc;
}
