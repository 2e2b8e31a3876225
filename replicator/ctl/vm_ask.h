/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks Pacemaker on this host about the cluster. */
#ifndef VMTWIN_CTL_VM_ASK_H
#define VMTWIN_CTL_VM_ASK_H

#include "ctl/pacemaker.h"
#include "ctl/vm_verdict.h"

/* What it says, to be freed; NULL: it does not answer within 3 s, or does not run. */
struct pm_view *vm_ask_pacemaker(void);
/* The whole CIB as text, to be freed; NULL: the same. */
char *vm_ask_cib(void);
/* A move by pcs or crm has left a constraint that ties the resource to this host. False: there is
 * none, or it can't be asked. */
bool vm_ask_tied(const char *rsc, char host[PM_NAME_MAX]);
/* When it does not: is there a QEMU on this host? False: that tells nothing, as the unit's state
 * here is not that of the VM's host. */
bool vm_judge_alone(const char *state, const char *domain, struct vm_verdict *out);

#endif
