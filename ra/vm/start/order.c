// SPDX-License-Identifier: GPL-2.0-or-later
/* start_after and start_delay: the VM gives those before it time to boot. That they are started
 * first is the cluster's constraint. */
#include "ra/vm/start/order.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/os/spawn.h"
#include "ra/vm/start/pause.h"

#define CIBADMIN "/usr/sbin/cibadmin"
#define ANSWER_MS 3000
#define ANSWER_MAX 16384
#define BEGIN_MS 60000 /* of the time limit: for the start itself */
#define BLANKS " \t"
#define CHANGED "last-rc-change=\""

/* When Pacemaker last started the resource, on whichever host. 0: not known, or never. */
static time_t started_at(const char *id)
{
	char path[256], text[ANSWER_MAX] = "";
	time_t latest = 0;
	snprintf(path, sizeof path,
		 "//lrm_resource[@id='%.100s']/lrm_rsc_op[@operation='start' and @rc-code='0']",
		 id);
	const char *argv[] = {CIBADMIN, "--query", "--xpath", path, NULL};
	if (vt_run((char *const *)(uintptr_t)argv, ANSWER_MS, text, sizeof text) != 0)
		return 0;
	for (const char *at = text; (at = strstr(at, CHANGED)) != NULL;) {
		at += strlen(CHANGED);
		time_t when = (time_t)strtoll(at, NULL, 10);
		latest = when > latest ? when : latest;
	}
	return latest;
}

/* How long it is still to be waited for. started 0: not at all. */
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
	long wait_s = 0, most_s = (ocf_ms_left(vm->run, 100) - BEGIN_MS) / 1000;
	for (const char *at = names + strspn(names, BLANKS); *at && delay_s > 0;
	     at += strcspn(at, BLANKS), at += strspn(at, BLANKS)) {
		snprintf(name, sizeof name, "%.*s", (int)strcspn(at, BLANKS), at);
		long left = left_s(started_at(name), time(NULL), delay_s);
		if (left > wait_s) {
			wait_s = left;
			memcpy(last, name, sizeof last);
		}
	}
	if (wait_s > most_s) {
		ocf_log(vm->run, "warning",
			"domain %s should wait %ld s for %s, but the start operation's timeout "
			"leaves only %ld s; set a longer timeout",
			vm->domain, wait_s, last, most_s > 0 ? most_s : 0);
		wait_s = most_s;
	}
	if (wait_s <= 0)
		return;
	vm_story(vm, "the VM waits %ld s, since %s has just been started (start_delay)", wait_s,
		 last);
	vm_pause(vm, (int)(wait_s * 1000));
}
