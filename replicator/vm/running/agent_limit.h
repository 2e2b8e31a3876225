/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The time for which libvirt waits for a guest's agent. It has one such limit for all of a domain's
 * clients, and by default none. vmtwin sets its own only during a request: another program may not
 * thaw a guest that freezes after its request has timed out. Meanwhile the former limit is recorded
 * in VT_RUN_DIR/UUID.agent, so that the next request puts it back if this process is killed.
 */
#ifndef VMTWIN_VM_RUNNING_AGENT_LIMIT_H
#define VMTWIN_VM_RUNNING_AGENT_LIMIT_H

#include <libvirt/libvirt.h>

#include "base/log.h"

struct vm_agent_limit {
	virDomainPtr dom;
	int record; /* open and locked */
	int former; /* in seconds, or one of libvirt's negative values */
};

/*
 * Sets the limit for a running domain. It waits a few seconds for another process of vmtwin to lift
 * its limit. Returns 0, or a negative errno with the reason in fail.
 */
int vm_agent_limit_set(struct vm_agent_limit *limit, virDomainPtr dom, int seconds,
		       struct vt_fail *fail);
/* Puts the former limit back. Call it if vm_agent_limit_set has returned 0. */
void vm_agent_limit_lift(const struct vm_agent_limit *limit);

#endif
