/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Defines how the agent treats each state and reason that libvirt can report. Does no I/O. */
#ifndef VMTWIN_RA_VM_DOMAIN_STATES_H
#define VMTWIN_RA_VM_DOMAIN_STATES_H

#include "ra/vm/vm.h"

#define VM_ANY_REASON (-1)
/* VIR_DOMAIN_PAUSED_API_ERROR of libvirt 9.2 and later */
#define VM_PAUSED_API_ERROR 14

struct vm_domain_state {
	int state, reason;
	enum vm_seen seen;
	const char *note; /* follows "the VM is" */
	bool by_person;	  /* an administrator has ended it, which does not count as a failure */
	bool may_dump;	  /* libvirt may be writing the guest's memory to a dump */
	bool passing;	  /* libvirt often ends this state by itself within a moment */
};

/* Returns the row for that state and reason. Each state has a row for reasons that are newer than
 * this table, and a newer state counts as running. */
const struct vm_domain_state *vm_domain_state(int state, int reason);

#endif
