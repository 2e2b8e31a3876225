// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Requests to a guest's agent that hangs, and the thaw after them. libvirt's calls that matter are
 * here. /run and /var/log are mounts of its own: as root only.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/paths.h"
#include "tests/unit/unit.h"
#include "vm/running/agent_limit.h"
#include "vm/running/guest_agent.h"
#include "vm/running/live.h"
#include "vm/running/quiesce.h"

#define OPERATORS_S 600
#define LIMIT_MS 15000
#define DOM ((virDomainPtr)guest)

/* The thawer shares it. */
static struct {
	_Atomic unsigned id;
	_Atomic int limit_s, waited_s; /* libvirt's limit now, and that of the last request */
	_Atomic bool hangs, frozen, kills_caller;
} * guest;
static unsigned found_id; /* a request ends with the guest that it was sent to */

/* ---- libvirt --------------------------------------------------------------------------------- */

virConnectPtr virConnectOpen([[maybe_unused]] const char *uri)
{
	return (virConnectPtr)guest;
}

int virConnectClose([[maybe_unused]] virConnectPtr conn)
{
	return 0;
}

virDomainPtr virDomainLookupByUUIDString([[maybe_unused]] virConnectPtr conn,
					 [[maybe_unused]] const char *uuid)
{
	found_id = guest->id;
	return DOM;
}

int virDomainFree([[maybe_unused]] virDomainPtr dom)
{
	return 0;
}

unsigned virDomainGetID([[maybe_unused]] virDomainPtr dom)
{
	return guest->id;
}

const char *virDomainGetName([[maybe_unused]] virDomainPtr dom)
{
	return "vm1";
}

int virDomainGetUUIDString([[maybe_unused]] virDomainPtr dom, char *out)
{
	strcpy(out, "0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11");
	return 0;
}

char *virDomainGetXMLDesc([[maybe_unused]] virDomainPtr dom, [[maybe_unused]] unsigned flags)
{
	return strdup("<domain><name>vm1</name><devices><channel><target state='connected' "
		      "name='org.qemu.guest_agent.0'/></channel></devices></domain>");
}

int virDomainAgentSetResponseTimeout([[maybe_unused]] virDomainPtr dom, int seconds,
				     [[maybe_unused]] unsigned flags)
{
	FILE *status = fopen(VM_STATUS_DIR "/vm1.xml", "we");
	fprintf(status, "<domstatus>\n  <agentTimeout>%d</agentTimeout>\n</domstatus>\n", seconds);
	guest->limit_s = seconds;
	return fclose(status);
}

static bool answers(void)
{
	guest->waited_s = guest->limit_s;
	if (guest->kills_caller)
		raise(SIGKILL);
	return !guest->hangs;
}

int virDomainGetTime([[maybe_unused]] virDomainPtr dom, [[maybe_unused]] long long *seconds,
		     [[maybe_unused]] unsigned *nanoseconds, [[maybe_unused]] unsigned flags)
{
	return answers() && !guest->frozen ? 0 : -1;
}

int virDomainSetTime([[maybe_unused]] virDomainPtr dom, [[maybe_unused]] long long seconds,
		     [[maybe_unused]] unsigned nanoseconds, [[maybe_unused]] unsigned flags)
{
	return answers() && !guest->frozen ? 0 : -1;
}

/* The agent carries it out also after libvirt has given up. */
int virDomainFSFreeze([[maybe_unused]] virDomainPtr dom, [[maybe_unused]] const char **points,
		      [[maybe_unused]] unsigned count, [[maybe_unused]] unsigned flags)
{
	guest->frozen = true;
	return answers() ? 1 : -1;
}

int virDomainFSThaw([[maybe_unused]] virDomainPtr dom, [[maybe_unused]] const char **points,
		    [[maybe_unused]] unsigned count, [[maybe_unused]] unsigned flags)
{
	if (!answers() || (found_id && found_id != guest->id))
		return -1;
	int thawed = guest->frozen;
	guest->frozen = false;
	return thawed;
}

/* ---- the tests ------------------------------------------------------------------------------- */

static int make_host(void **)
{
	bool may = geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
		   mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
		   mount("tmpfs", "/run", "tmpfs", 0, NULL) == 0 &&
		   mount("tmpfs", "/var/log", "tmpfs", 0, NULL) == 0 &&
		   mkdir(VT_RUN_DIR, 0700) == 0 && mkdir("/run/libvirt", 0700) == 0 &&
		   mkdir(VM_STATUS_DIR, 0700) == 0;
	if (may)
		guest = vt_child_memory(sizeof *guest);
	return 0;
}

static void start_guest(int limit_s)
{
	if (!guest)
		skip();
	guest->id++;
	guest->hangs = guest->frozen = false;
	virDomainAgentSetResponseTimeout(DOM, limit_s, 0);
}

static void kill_during_freeze(void)
{
	guest->kills_caller = true;
	pid_t pid = fork();
	if (pid == 0) {
		vm_quiesce_mark("vm1");
		_exit(vm_agent_freeze(DOM, NULL));
	}
	assert_int_equal(waitpid(pid, NULL, 0), pid);
	guest->kills_caller = false;
	assert_true(guest->frozen);
	assert_int_equal(guest->limit_s, VM_AGENT_FREEZE_S);
}

/* Returns false if the thawer does not end. One that has ended at once is collected already. */
static bool thawer_ends(void)
{
	uint64_t end_ns = vt_boottime_in_ms(LIMIT_MS);
	for (; waitpid(-1, NULL, WNOHANG) >= 0; poll(NULL, 0, 20))
		if (vt_boottime_ns() > end_ns)
			return false;
	return true;
}

static void each_request_has_a_limit_and_leaves_the_former_one(void **)
{
	const struct {
		int (*ask)(virDomainPtr dom, struct vt_fail *fail);
		int limit_s;
	} requests[] = {{vm_agent_check_thawed, VM_AGENT_ANSWER_S},
			{vm_agent_set_time, VM_AGENT_ANSWER_S},
			{vm_agent_freeze, VM_AGENT_FREEZE_S},
			{vm_agent_thaw, VM_AGENT_THAW_S}};
	start_guest(VIR_DOMAIN_AGENT_RESPONSE_TIMEOUT_BLOCK);
	for (size_t i = 0; i < sizeof requests / sizeof *requests; i++) {
		int former_s = guest->limit_s;
		assert_true(requests[i].ask(DOM, NULL) >= 0);
		assert_int_equal(guest->waited_s, requests[i].limit_s);
		assert_int_equal(guest->limit_s, former_s);
		virDomainAgentSetResponseTimeout(DOM, OPERATORS_S + (int)i, 0);
	}
}

static void no_request_lifts_the_limit_of_another(void **)
{
	struct vm_agent_limit limit;
	start_guest(OPERATORS_S);
	assert_int_equal(vm_agent_limit_set(&limit, DOM, 1, NULL), 0);
	assert_int_equal(vm_agent_set_time(DOM, NULL), -EBUSY);
	assert_int_equal(guest->limit_s, 1);
	vm_agent_limit_lift(&limit);
}

static void a_killed_freeze_is_undone(void **)
{
	start_guest(OPERATORS_S);
	kill_during_freeze();
	vm_quiesce_clean_up("vm1", DOM);
	assert_true(thawer_ends());
	assert_false(guest->frozen);
	assert_false(vm_quiesce_is_marked("vm1"));
	assert_int_equal(guest->limit_s, OPERATORS_S);
}

static void a_recorded_limit_ends_with_its_guest(void **)
{
	start_guest(OPERATORS_S);
	kill_during_freeze();
	vm_quiesce_clean_up("vm1", NULL);
	start_guest(VIR_DOMAIN_AGENT_RESPONSE_TIMEOUT_BLOCK);
	assert_int_equal(vm_agent_check_thawed(DOM, NULL), 0);
	assert_int_equal(guest->limit_s, VIR_DOMAIN_AGENT_RESPONSE_TIMEOUT_BLOCK);
}

static void give_up_a_freeze(void)
{
	start_guest(OPERATORS_S);
	guest->hangs = true;
	int handle = vm_quiesce_mark("vm1");
	assert_true(vm_agent_freeze(DOM, NULL) < 0);
	assert_true(vm_quiesce_thaw(handle, "vm1", DOM, NULL) < 0);
}

static void a_late_freeze_is_thawed_without_a_monitor(void **)
{
	give_up_a_freeze();
	assert_int_equal(vm_quiesce_mark("vm1"), -EBUSY);
	assert_false(vm_quiesce_clean_up("vm1", DOM));
	guest->hangs = false;
	assert_true(thawer_ends());
	assert_false(guest->frozen);
	assert_true(vm_quiesce_clean_up("vm1", DOM));
}

static void the_thawer_keeps_no_output_open(void **)
{
	int output[2];
	char byte;
	assert_int_equal(pipe2(output, O_NONBLOCK), 0);
	give_up_a_freeze();
	close(output[1]);
	ssize_t got = read(output[0], &byte, 1);
	close(output[0]);
	vm_quiesce_clean_up("vm1", NULL);
	assert_true(thawer_ends());
	assert_int_equal(got, 0);
}

static void the_next_guest_is_not_thawed(void **)
{
	give_up_a_freeze();
	guest->id++;
	guest->hangs = false;
	assert_true(thawer_ends());
	assert_true(guest->frozen); /* by another program */
	assert_false(vm_quiesce_is_marked("vm1"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(each_request_has_a_limit_and_leaves_the_former_one),
	    cmocka_unit_test(no_request_lifts_the_limit_of_another),
	    cmocka_unit_test(a_killed_freeze_is_undone),
	    cmocka_unit_test(a_recorded_limit_ends_with_its_guest),
	    cmocka_unit_test(a_late_freeze_is_thawed_without_a_monitor),
	    cmocka_unit_test(the_thawer_keeps_no_output_open),
	    cmocka_unit_test(the_next_guest_is_not_thawed),
	};
	return cmocka_run_group_tests(tests, make_host, NULL);
}
