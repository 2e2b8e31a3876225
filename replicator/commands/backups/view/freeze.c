// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The part of a view's --freeze that runs on the VM's host. It thaws the guest by itself, so that
 * nothing that happens to the view or its host leaves the guest frozen.
 */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/paths.h"
#include "base/marks/moving.h"
#include "vm/running/connect.h"
#include "vm/running/domain.h"
#include "vm/running/guest_agent.h"
#include "vm/running/quiesce.h"
#include "protocol/ipc/ask_worker.h"
#include "commands/job/job.h"

#define POLL_MS 20
#define WORKER_MS 1000

static volatile sig_atomic_t ended;

static void on_signal(int number)
{
	ended = number;
}

/*
 * Returns true if the secondary has all writes. In mode async, data that the guest has just flushed
 * may still be on its way.
 */
static bool has_arrived(const char *unit)
{
	struct vt_kv reply;
	struct vt_fail ignored;
	return worker_ask(unit, "monitor", WORKER_MS, &reply, &ignored) == 0 &&
	       vt_kv_long(&reply, "ahead", 0) == 0;
}

/*
 * Prints the line that the view waits for, and waits until the view releases the freeze. Returns
 * false if no release has come in time.
 */
static bool claim(const char *unit, int handle, long ticket)
{
	uint64_t end_ns = vt_boottime_in_ms(VM_QUIESCE_S * 1000);
	for (bool reported = false; !ended && vt_boottime_ns() < end_ns; poll(NULL, 0, POLL_MS)) {
		if (vm_quiesce_is_released(handle, ticket))
			return true;
		if (!reported && has_arrived(unit)) {
			reported = true;
			printf("%s: the guest's file systems are frozen\n", unit);
		}
		fflush(stdout);
	}
	return false;
}

/* Call it with the mark, which a move that begins later sees. */
static enum exit_code check_guest(const char *unit, virDomainPtr dom)
{
	struct vt_fail fail = {};
	if (vt_moving_is_locked(unit, NULL))
		return vt_error(EX_FAILED, "%s: it is moving", unit);
	if (vm_agent_check_thawed(dom, &fail) < 0)
		return vt_error(EX_FAILED, "%s: a freeze needs qemu-guest-agent in the guest: %s",
				unit, fail.text);
	return EX_DONE;
}

static enum exit_code freeze(const char *unit, virDomainPtr dom, long ticket)
{
	signal(SIGTERM, on_signal);
	signal(SIGINT, on_signal);
	signal(SIGHUP, on_signal);
	struct vt_fail fail = {};
	int handle = vm_quiesce_mark(unit);
	if (handle < 0)
		return vt_error(EX_FAILED,
				"%s: an earlier freeze has not ended; see `vmtwin log %s`", unit,
				unit);
	enum exit_code code = check_guest(unit, dom);
	if (code != EX_DONE) {
		vm_quiesce_unmark(handle, unit);
		return code;
	}
	int quiesced = vm_agent_freeze(dom, &fail);
	if (quiesced < 0)
		code = vt_error(EX_FAILED, "%s: the freeze has failed, or taken more than %d s: %s",
				unit, VM_AGENT_FREEZE_S, fail.text);
	else if (!claim(unit, handle, ticket))
		code = vt_error(EX_FAILED, "%s: no view was made within %d s", unit, VM_QUIESCE_S);
	int thawed = vm_quiesce_thaw(handle, unit, dom, &fail);
	if (thawed < 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	if (code == EX_DONE && quiesced > 0 && thawed == 0)
		return vt_error(EX_FAILED, "%s: its guest has thawed too early", unit);
	return code;
}

enum exit_code freeze_command(const struct vt_call *call)
{
	struct vt_unitconf conf;
	struct vt_fail fail;
	long ticket = strtol(call->argument[1], NULL, 10);
	if (vt_given(call, "end")) {
		vm_quiesce_release(call->unit, ticket);
		return EX_DONE;
	}
	if (vt_unitconf_load(&conf, VT_UNIT_DIR, call->unit, &fail) < 0)
		return vt_error(EX_FAILED, "%s", fail.text);
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	virDomainPtr dom = vm_domain_of_unit(conn, &conf, &fail);
	enum exit_code code;
	if (dom)
		code = freeze(call->unit, dom, ticket);
	else
		code = vt_error(EX_FAILED, "%s: %s", call->unit, fail.text);
	if (dom)
		virDomainFree(dom);
	if (conn)
		virConnectClose(conn);
	return code;
}

const char freeze_help[] = "vmtwin view --freeze runs this: freeze UNIT TICKET [--end]\n";
