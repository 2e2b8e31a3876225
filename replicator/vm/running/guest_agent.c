// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/guest_agent.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <time.h>

#include "vm/running/agent_limit.h"

static int ask(virDomainPtr dom, int (*request)(virDomainPtr dom), int limit_s,
	       struct vt_fail *fail)
{
	struct vm_agent_limit limit;
	int rc = vm_agent_limit_set(&limit, dom, limit_s, fail);
	if (rc < 0)
		return rc;
	rc = request(dom);
	if (rc < 0)
		rc = vt_fail(fail, -EIO, "%s", virGetLastErrorMessage());
	vm_agent_limit_lift(&limit);
	return rc;
}

static int get_time(virDomainPtr dom)
{
	long long seconds;
	unsigned nanoseconds;
	return virDomainGetTime(dom, &seconds, &nanoseconds, 0);
}

/*
 * An agent refuses nearly all requests while the file systems are frozen. This one touches none of
 * them, so a share that hangs in the guest cannot block the agent.
 */
int vm_agent_check_thawed(virDomainPtr dom, struct vt_fail *fail)
{
	return ask(dom, get_time, VM_AGENT_ANSWER_S, fail);
}

static int freeze(virDomainPtr dom)
{
	return virDomainFSFreeze(dom, NULL, 0, 0);
}

int vm_agent_freeze(virDomainPtr dom, struct vt_fail *fail)
{
	return ask(dom, freeze, VM_AGENT_FREEZE_S, fail);
}

static int thaw(virDomainPtr dom)
{
	return virDomainFSThaw(dom, NULL, 0, 0);
}

int vm_agent_thaw(virDomainPtr dom, struct vt_fail *fail)
{
	int thawed = ask(dom, thaw, VM_AGENT_THAW_S, fail);
	if (thawed < 0 && vm_agent_check_thawed(dom, NULL) == 0)
		return 0; /* an agent may be set to refuse freezes */
	return thawed;
}

static int set_time(virDomainPtr dom)
{
	struct timespec now;
	clock_gettime(CLOCK_REALTIME, &now);
	return virDomainSetTime(dom, now.tv_sec, (unsigned)now.tv_nsec, 0);
}

int vm_agent_set_time(virDomainPtr dom, struct vt_fail *fail)
{
	return ask(dom, set_time, VM_AGENT_ANSWER_S, fail);
}
