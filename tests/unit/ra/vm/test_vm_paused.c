// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the agent makes of a VM that is paused, and what it does before it asks the guest to shut
 * down. libvirt's calls that matter are here. /run is a mount of its own: as root only.
 */
#include <libvirt/virterror.h>
#include <sched.h>
#include <stdio.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/paths.h"
#include "ra/vm/monitor/lasting.h"
#include "ra/vm/stop/shutdown.h"
#include "tests/unit/unit.h"

#define API_ERROR 14 /* libvirt 9.0 has no name for it */
#define HELD_FILE VT_RUN_DIR "/vm1.held"

static struct {
	_Atomic int state, reason;
	_Atomic int resumed, woken;
	bool persists; /* the I/O error */
} dom;
static struct guard_note note;
static struct ocf_run run = {.instance = "vm1", .action = "stop", .timeout_ms = 60000};
static const struct ocf_agent agent = {.name = "vm"};
static struct vm vm = {.run = &run, .note = &note, .domain = "vm1", .uri = "qemu:///system"};

/* ---- libvirt --------------------------------------------------------------------------------- */

int virDomainGetState([[maybe_unused]] virDomainPtr d, int *state, int *reason,
		      [[maybe_unused]] unsigned flags)
{
	*state = dom.state;
	if (reason)
		*reason = dom.reason;
	return 0;
}

virDomainPtr virDomainLookupByName([[maybe_unused]] virConnectPtr conn, const char *name)
{
	return strcmp(name, "vm1") == 0 ? (virDomainPtr)&dom : NULL;
}

int virDomainRef([[maybe_unused]] virDomainPtr d)
{
	return 0;
}

int virDomainFree([[maybe_unused]] virDomainPtr d)
{
	return 0;
}

int virDomainResume([[maybe_unused]] virDomainPtr d)
{
	dom.resumed++;
	if (dom.state == VIR_DOMAIN_PAUSED && !dom.persists)
		dom.state = VIR_DOMAIN_RUNNING;
	return 0;
}

int virDomainPMWakeup([[maybe_unused]] virDomainPtr d, [[maybe_unused]] unsigned flags)
{
	dom.woken++;
	dom.state = VIR_DOMAIN_RUNNING;
	return 0;
}

/* ---- the tests ------------------------------------------------------------------------------- */

static int setup(void **state)
{
	bool may = geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
		   mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
		   mount("tmpfs", "/run", "tmpfs", 0, NULL) == 0;
	*state = may ? &vm : NULL;
	run.agent = &agent;
	run.started_ns = vt_boottime_ns();
	return 0;
}

static void pause_for(int reason)
{
	dom.state = VIR_DOMAIN_PAUSED;
	dom.reason = reason;
	dom.resumed = dom.woken = 0;
}

static enum vm_seen look(void)
{
	virDomainPtr d;
	const char *what;
	struct vt_fail fail = {.code = 0};
	return vm_query_state(&vm, &d, &what, &fail);
}

static enum vm_seen wake(void)
{
	const char *what;
	struct vt_fail fail = {.code = 0};
	return vm_wake(&vm, (virDomainPtr)&dom, 10000, &what, &fail);
}

static void what_goes_on_by_itself_is_held(void **state)
{
	static const int passing[] = {VIR_DOMAIN_PAUSED_SAVE, VIR_DOMAIN_PAUSED_DUMP,
				      VIR_DOMAIN_PAUSED_SNAPSHOT, 99};
	if (!*state)
		skip();
	for (size_t i = 0; i < sizeof passing / sizeof passing[0]; i++) {
		pause_for(passing[i]);
		assert_int_equal(look(), VM_IN_JOB);
	}
	pause_for(VIR_DOMAIN_PAUSED_MIGRATION); /* it must not be resumed */
	assert_int_equal(look(), VM_BROKEN);
	pause_for(API_ERROR);
	assert_int_equal(look(), VM_PAUSED);
	pause_for(VIR_DOMAIN_PAUSED_USER);
	assert_int_equal(look(), VM_PAUSED);
}

static void held_since(uint64_t ago_ms)
{
	FILE *f = fopen(HELD_FILE, "w");
	assert_non_null(f);
	fprintf(f, "%llu\n", (unsigned long long)(vt_boottime_ns() / VT_NS_PER_MS - ago_ms));
	assert_int_equal(fclose(f), 0);
}

static void held_for_minutes_is_paused(void **state)
{
	if (!*state || vt_boottime_ns() / VT_NS_PER_MS < 2 * VM_IN_JOB_MAX_MS)
		skip();
	pause_for(VIR_DOMAIN_PAUSED_SNAPSHOT);
	look();
	assert_int_equal(look(), VM_IN_JOB);
	held_since(VM_IN_JOB_MAX_MS - 60000);
	assert_int_equal(look(), VM_IN_JOB);
	held_since(VM_IN_JOB_MAX_MS + 1000);
	assert_int_equal(look(), VM_PAUSED);
	dom.state = VIR_DOMAIN_RUNNING; /* in between: it counts anew */
	assert_int_equal(look(), VM_RUNNING);
	pause_for(VIR_DOMAIN_PAUSED_SNAPSHOT);
	assert_int_equal(look(), VM_IN_JOB);
}

static void it_is_resumed_or_woken(void **)
{
	pause_for(VIR_DOMAIN_PAUSED_USER);
	assert_int_equal(wake(), VM_RUNNING);
	assert_int_equal(dom.resumed, 1);
	assert_int_equal(dom.woken, 0);
	pause_for(0);
	dom.state = VIR_DOMAIN_PMSUSPENDED;
	assert_int_equal(wake(), VM_RUNNING);
	assert_int_equal(dom.resumed, 0);
	assert_int_equal(dom.woken, 1);
}

static void an_io_error_that_persists_does(void **)
{
	pause_for(VIR_DOMAIN_PAUSED_IOERROR);
	assert_true(vm_has_io_error((virDomainPtr)&dom));
	dom.persists = true;
	assert_int_equal(wake(), VM_BROKEN);
	dom.persists = false;
	assert_int_equal(wake(), VM_RUNNING);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(what_goes_on_by_itself_is_held),
	    cmocka_unit_test(held_for_minutes_is_paused),
	    cmocka_unit_test(it_is_resumed_or_woken),
	    cmocka_unit_test(an_io_error_that_persists_does),
	};
	return cmocka_run_group_tests(tests, setup, NULL);
}
