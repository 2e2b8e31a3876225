// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/start/pause.h"

#include <poll.h>

#include "base/paths.h"
#include "base/marks/stopping.h"

#define POLL_MS 200

void vm_interruptible_sleep(const struct vm *vm, int ms)
{
	/*
	 * The handle stays open until the agent ends, so a request to hurry applies to every sleep.
	 */
	static int handle = -1;
	char why[VT_EXPEDITE_TEXT];
	uint64_t end_ns = vt_boottime_in_ms(ms);
	if (handle < 0 && ms > 0)
		handle = vt_start_announce_wait(VT_RUN_DIR, vm->unit);
	for (int left_ms = ms; left_ms > 0; left_ms = vt_ms_until(end_ns)) {
		if (vt_agent_is_expedited(handle, why)) {
			vm_unit_log(vm, "the start of the VM waits no longer: %s", why);
			return;
		}
		poll(NULL, 0, left_ms < POLL_MS ? left_ms : POLL_MS);
	}
}
