/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Requests to a guest's agent, for which libvirt by itself would wait without a limit (S7). Each
 * has a limit here. Before that, libvirt waits up to 30 s for another program's request to end.
 * A request that has timed out may still be carried out later.
 *
 * All return a negative errno with the reason in fail, which may be NULL.
 */
#ifndef VMTWIN_VM_RUNNING_GUEST_AGENT_H
#define VMTWIN_VM_RUNNING_GUEST_AGENT_H

#include <libvirt/libvirt.h>

#include "base/log.h"

#define VM_AGENT_FREEZE_S 70 /* Windows may take a minute */
#define VM_AGENT_THAW_S 20
#define VM_AGENT_ANSWER_S 10 /* for requests that run no hook in the guest */

/* Returns 0 if the agent answers, and the guest's file systems are not frozen. */
int vm_agent_check_thawed(virDomainPtr dom, struct vt_fail *fail);
/* Both return the number of file systems that they have changed. quiesce.h has the rules. */
int vm_agent_freeze(virDomainPtr dom, struct vt_fail *fail);
int vm_agent_thaw(virDomainPtr dom, struct vt_fail *fail);
/* Sets the guest's clock to this host's time. Returns 0. */
int vm_agent_set_time(virDomainPtr dom, struct vt_fail *fail);

#endif
