// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/vmpause/suspend.h"

#include <libvirt/libvirt.h>
#include <poll.h>
#include <pthread.h>

#include "base/paths.h"
#include "vm/running/connect.h"
#include "vm/running/guest_agent.h"

#define POLL_MS 50
#define AGAIN_MS 1000

static _Atomic bool wanted, begun, will_resume;

static int state_of(virDomainPtr dom)
{
	int state;
	if (virDomainGetState(dom, &state, NULL, 0) != 0)
		return -1;
	return state;
}

/*
 * Suspends a running guest. Returns true if it has to be resumed later, also if libvirt has ended
 * before it answered.
 */
static bool suspend(virDomainPtr dom)
{
	if (state_of(dom) != VIR_DOMAIN_RUNNING)
		return false;
	will_resume = true;
	virDomainSuspend(dom);
	return true;
}

/*
 * Resumes the guest, and returns true if it is no longer paused. Its clock can be set only if it
 * has an agent.
 */
static bool resume(virDomainPtr dom)
{
	int state = VIR_DOMAIN_RUNNING;
	if (virDomainResume(dom) != 0)
		state = state_of(dom);
	if (state == VIR_DOMAIN_RUNNING)
		vm_agent_set_time(dom, NULL);
	return state >= 0 && state != VIR_DOMAIN_PAUSED;
}

/* libvirt may have been restarted since the last step. */
static bool take_step(const char *domain, bool (*step)(virDomainPtr dom))
{
	virConnectPtr conn = vm_libvirt_open(VT_LIBVIRT_URI);
	virDomainPtr dom = NULL;
	if (conn)
		dom = virDomainLookupByName(conn, domain);
	bool done = dom && step(dom);
	if (dom)
		virDomainFree(dom);
	if (conn)
		virConnectClose(conn);
	return done;
}

static void *follow(void *domain)
{
	for (;; poll(NULL, 0, POLL_MS)) {
		/* set first, so that nobody ends the process after `wanted` is read */
		begun = true;
		bool suspended = wanted && take_step(domain, suspend);
		while (wanted)
			poll(NULL, 0, POLL_MS);
		will_resume = false;
		while (suspended && !take_step(domain, resume))
			poll(NULL, 0, AGAIN_MS);
		begun = false;
	}
	return NULL;
}

void suspend_start(const char *domain)
{
	pthread_t thread;
	wanted = true;
	pthread_create(&thread, NULL, follow, (void *)domain);
}

void suspend_want(bool suspended)
{
	wanted = suspended;
}

bool suspend_will_resume(void)
{
	return will_resume;
}

bool suspend_is_undone(void)
{
	return !wanted && !begun;
}
