// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The VM gives the VMs in start_after time to boot. A constraint in the cluster makes sure that
 * they are started first.
 */
#include "ra/vm/start/order.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cluster/pacemaker/ask.h"
#include "ra/vm/start/pause.h"

#define BEGIN_MS 60000 /* of the time limit: for the start itself */
#define BLANKS " \t"

/* Returns the seconds still to wait for a VM that was started at `started`; 0 if that is 0. */
static long left_s(time_t started, time_t now, long delay_s)
{
	if (started == 0 || now - started >= delay_s)
		return 0;
	/* the hosts' clocks may differ */
	return now < started ? delay_s : (long)(started + delay_s - now);
}

void vm_order_wait(const struct vm *vm, const char *names, long delay_s)
{
	char name[128], last[sizeof name] = "";
	long wait_s = 0, max_s = (ocf_ms_left(vm->run, 100) - BEGIN_MS) / 1000;
	for (const char *at = names + strspn(names, BLANKS); *at && delay_s > 0;
	     at += strcspn(at, BLANKS), at += strspn(at, BLANKS)) {
		snprintf(name, sizeof name, "%.*s", (int)strcspn(at, BLANKS), at);
		time_t started = pacemaker_ask_started(name, PACEMAKER_STATUS_TIMEOUT_MS);
		long left = left_s(started, time(NULL), delay_s);
		if (left > wait_s) {
			wait_s = left;
			memcpy(last, name, sizeof last);
		}
	}
	if (wait_s > max_s) {
		ocf_log(vm->run, "warning",
			"domain %s should wait %ld s for %s, but the start operation's timeout "
			"leaves only %ld s; set a longer timeout",
			vm->domain, wait_s, last, max_s > 0 ? max_s : 0);
		wait_s = max_s;
	}
	if (wait_s <= 0)
		return;
	vm_unit_log(vm, "the VM waits %ld s, since %s has just been started (start_delay)", wait_s,
		    last);
	vm_interruptible_sleep(vm, (int)(wait_s * 1000));
}
