// SPDX-License-Identifier: GPL-2.0-or-later
/* Readiness of the cluster: host2 judges what would happen if host1, which has the VM, died. */
#include "tests/unit/unit.h"

#include <stdio.h>

#include "base/text/xml.h"
#include "crm-config/site/ready/cluster.h"

#define ON(host) "managed='true' active='true'><node name='" host "'/></resource>"
#define POWER "<resource id='power' resource_agent='stonith:fence_ipmilan' "
#define VM "<resource id='vm1' resource_agent='ocf:vmtwin:vm' "
#define VIP "<resource id='vip' resource_agent='ocf:heartbeat:IPaddr2' "
#define MIRROR                                                    \
	"<clone id='vm1-mirror-clone'><resource id='vm1-mirror' " \
	"resource_agent='ocf:vmtwin:mirror' " ON("host2") "</clone>"
#define WELL POWER ON("host2") VM ON("host1") MIRROR
#define BAN(id, rsc, more)                                                                      \
	"<bans><ban id='" id "' resource='" rsc "' node='host2' weight='-1000000' " more "/></" \
	"bans>"

static struct config_corosync corosync;
static struct config_cib cib;
static struct vt_hostconf host;
static struct vt_unitconf unit;
static struct pacemaker_state now, then;
static struct ready_cluster cluster;
static struct vt_ready ready;

static void runs(const char *resources, const char *more, const char *vm_then)
{
	char xml[4096];
	snprintf(xml, sizeof xml,
		 "<r><summary><current_dc present='true' "
		 "with_quorum='true'/></summary><nodes><node name='host1' online='true'/><node "
		 "name='host2' online='true'/></nodes><resources>%s</resources>%s</r>",
		 resources, more);
	assert_int_equal(pacemaker_parse(&now, xml), 0);
	snprintf(xml, sizeof xml,
		 "<r><revised_cluster_status><resources>" VM
		 "%s</resources></revised_cluster_status></r>",
		 vm_then);
	xmlDoc *doc = vt_xml_read(xml);
	assert_non_null(doc);
	pacemaker_read_resources(&then,
				 vt_xml_child(xmlDocGetRootElement(doc), "revised_cluster_status"));
	xmlFreeDoc(doc);
}

static int well(void **)
{
	static const struct config_facts facts = {.corosync = &corosync,
						  .cib = &cib,
						  .host = &host,
						  .unit = &unit,
						  .units = 1,
						  .named = 1};
	struct vt_fail fail = {.code = 0};
	config_cib_init(&cib);
	cib.devices = 1;
	cib.device[0] = (struct config_device){.id = "power",
					       .agent = "fence_ipmilan",
					       .address = "192.0.2.1",
					       .hosts = "host1 host2"};
	cib.proof[cib.proofs++] = (struct config_proof){"host1", "192.0.2.1"};
	cluster = (struct ready_cluster){.self = "host2",
					 .peer = "host1",
					 .facts = &facts,
					 .now = &now,
					 .then = &then,
					 .votes_left = 2,
					 .quorum = 2,
					 .witness_problem = "",
					 .twin_problem = ""};
	runs(WELL, "", ON("host2"));
	return config_corosync_parse(&corosync,
				     "nodelist {\nnode {\nname: host1\nring0_addr: "
				     "10.0.0.1\n}\nnode "
				     "{\nname: host2\nring0_addr: 10.0.0.2\n}\n}\n"
				     "quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: "
				     "net\nnet {\nhost: third\n}\n}\n}\n",
				     "f", &fail) ||
	       vt_hostconf_parse(&host, "", "f", &fail) ||
	       vt_unitconf_parse(&unit, "vm1", "directory = /a/b\nhosts = host1 host2\n", "f",
				 &fail);
}

static void expect(enum vt_ready_state state, const char *words, const char *command)
{
	ready = (struct vt_ready){.state = VT_READY_YES};
	ready_check_survival(&cluster, &ready);
	ready_check_place(&cluster, &unit, &ready);
	if (ready.state != state || !strstr(ready.text, words) ||
	    strcmp(ready.command, command) != 0)
		fail_msg("%s: %s: `%s`", vt_ready_word(ready.state), ready.text, ready.command);
}

static void add_twin(void)
{
	cib.device[cib.devices++] = (struct config_device){.id = "twin",
							   .agent = "fence_vmtwin",
							   .vmtwin = true,
							   .hosts = "host1 host2",
							   .reboot_ms = 80000,
							   .off_ms = 80000};
}

static void fencing_has_to_work(void **)
{
	expect(VT_READY_YES, "", "");
	assert_int_equal(ready.takeover_s, 11);
	runs(POWER "active='false'/>" VM ON("host1") MIRROR,
	     "<failures><failure op_key='power_start_0' node='host2' exitcode='1' exitreason='no "
	     "BMC'/></failures>",
	     ON("host2"));
	expect(VT_READY_NO, "host2 could not fence host1: start of the device power failed",
	       "pcs stonith cleanup power");
	assert_true(ready.dependent);
	add_twin();
	expect(VT_READY_YES, "", "");
	assert_int_equal(ready.takeover_s, 76);
	assert_string_equal(ready.failed_device, "power");
	cluster.twin_problem = "no lease";
	expect(VT_READY_NO, "could not fence host1", "pcs stonith cleanup power");
}

static void a_bmc_dies_with_its_host(void **)
{
	expect(VT_READY_YES, "", "");
	assert_true(ready.bmc_only);
	add_twin();
	expect(VT_READY_YES, "", "");
	assert_false(ready.bmc_only);
	cib.level[cib.levels++] = (struct config_level){1, "host1", 2, {"power", "twin"}};
	cib.level[cib.levels++] = (struct config_level){2, "host2", 1, {"twin"}};
	expect(VT_READY_YES, "", "");
	assert_true(ready.bmc_only);
	cib.level[cib.levels++] = (struct config_level){2, "host1", 1, {"twin"}};
	expect(VT_READY_YES, "", "");
	assert_false(ready.bmc_only);
}

static void a_bmc_hides_no_trouble(void **)
{
	runs(POWER "role='Starting' pending='Starting' " ON("host2") VM ON("host1") MIRROR, "",
	     ON("host2"));
	expect(VT_READY_NO, "the device power has not answered yet", "");
	runs(WELL, "", ON("host2"));
	add_twin();
	cluster.twin_problem = "a lease is not known";
	expect(VT_READY_NO, "could not fence host1: a lease is not known", "");
}

/* 8.6 s are for noticing the loss, and for the start. */
static void the_time_is_that_of_a_pulled_plug(void **)
{
	add_twin();
	cluster.twin_ms = 13000;
	expect(VT_READY_YES, "", "");
	assert_int_equal(ready.takeover_s, 69);
	cib.device[0].reboot_ms = 10000;
	expect(VT_READY_YES, "", "");
	assert_int_equal(ready.takeover_s, 22);
	cib.device[1] =
	    (struct config_device){.id = "strip", .agent = "fence_apc", .hosts = "host1"};
	now.node[0] = (struct pacemaker_node){.name = "host1", .unclean = true};
	expect(VT_READY_YES, "", "");
	assert_int_equal(ready.takeover_s, 21);
}

static void errors_of_the_check_count(void **)
{
	cib.stonith_enabled = false;
	expect(VT_READY_NO, "stonith-enabled = false", "pcs property set stonith-enabled=true");
	cib.stonith_enabled = true;
	cib.devices = 0;
	expect(VT_READY_NO, "0 in use", "vmtwin check");
}

static void quorum_after_the_loss(void **)
{
	cluster.votes_left = 1;
	expect(VT_READY_NO, "the quorum device gives no vote",
	       "systemctl restart corosync-qdevice");
	cluster.votes_left = 2;
	cluster.witness_problem = "not reached";
	expect(VT_READY_NO, "its witness is not reached", "");
	now.node[0].online = false; /* it has happened */
	expect(VT_READY_YES, "", "");
}

static void the_scheduler_decides_and_the_cause_is_found(void **)
{
	runs(WELL, BAN("cli-ban-vm1", "vm1", ""), "/>");
	expect(VT_READY_NO, "vm1 is banned from host2", "pcs resource clear vm1");
	assert_false(ready.dependent);
	runs(WELL, BAN("location-ping", "vm1-mirror-clone", "promoted-only='true'"), "/>");
	expect(VT_READY_NO, "host2 reaches none of the addresses of require_ping", "");
	runs("<group id='svc'>" VIP ON("host1") VM ON("host1") "</group>" MIRROR,
	     BAN("off", "vip", ""), "/>");
	expect(VT_READY_NO, "it needs vip, but a constraint keeps vip off host2",
	       "pcs constraint delete off");
	runs(WELL VIP "managed='true' target_role='Stopped'/>", "", "/>");
	expect(VT_READY_NO, "keeps vm1 off host2", "pcs constraint config --full");
	assert_false(ready_check_place(&cluster, &unit, &ready));
	pacemaker_parse_dependencies(&now, "<cib><configuration><resources><primitive id='vm1'/>"
					   "<primitive id='vip'/></resources>"
					   "<constraints><rsc_order><resource_set><resource_ref "
					   "id='vip'/><resource_ref "
					   "id='vm1'/></resource_set></rsc_order></constraints></"
					   "configuration></cib>");
	expect(VT_READY_NO, "it needs vip, but vip is disabled", "pcs resource enable vip");
	assert_true(ready_check_place(&cluster, &unit, &ready));
	runs(MIRROR, "", "/>");
	expect(VT_READY_NO, "no resource for the VM", "vmtwin protect vm1");
	runs(WELL, "", "/>");
	cluster.then = NULL;
	expect(VT_READY_DOUBT, "can't tell", "crm_simulate --live-check --simulate");
}

static void a_restart_is_not_taken_for_a_ban(void **)
{
	runs(WELL, "", "target_role='Stopped' active='false'/>");
	expect(VT_READY_YES, "", "");
}

static void an_older_pacemaker_must_not_be_led_by_the_newer(void **)
{
	strcpy(now.leader_of_mixed, "host1");
	expect(VT_READY_YES, "", "");
	cluster.too_old = true;
	expect(VT_READY_NO, "Pacemaker on host2 is too old", "");
	strcpy(now.leader_of_mixed, "host2");
	expect(VT_READY_YES, "", "");
}

static void a_bmc_counts_when_it_is_proven_for_its_host(void **)
{
	expect(VT_READY_YES, "", "");
	strcpy(cib.device[0].address, "192.0.2.2");
	expect(VT_READY_DOUBT, "the BMC at 192.0.2.2 belongs to host1", "vmtwin setup");
	cib.proof[cib.proofs++] = (struct config_proof){"host2", "192.0.2.2"};
	expect(VT_READY_DOUBT, "the BMC at 192.0.2.2 belongs to host1", "vmtwin setup");
	strcpy(cib.device[0].agent, "fence_apc_snmp");
	expect(VT_READY_YES, "", "");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test_setup(fencing_has_to_work, well),
	    cmocka_unit_test_setup(an_older_pacemaker_must_not_be_led_by_the_newer, well),
	    cmocka_unit_test_setup(a_bmc_dies_with_its_host, well),
	    cmocka_unit_test_setup(a_bmc_counts_when_it_is_proven_for_its_host, well),
	    cmocka_unit_test_setup(a_bmc_hides_no_trouble, well),
	    cmocka_unit_test_setup(the_time_is_that_of_a_pulled_plug, well),
	    cmocka_unit_test_setup(errors_of_the_check_count, well),
	    cmocka_unit_test_setup(quorum_after_the_loss, well),
	    cmocka_unit_test_setup(the_scheduler_decides_and_the_cause_is_found, well),
	    cmocka_unit_test_setup(a_restart_is_not_taken_for_a_ban, well),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
