/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks Pacemaker on this host about the cluster. */
#ifndef VMTWIN_PACEMAKER_ASK_H
#define VMTWIN_PACEMAKER_ASK_H

#include "pacemaker/view.h"
#include "pacemaker/verdict.h"

/* What it says, to be freed; NULL: it does not answer within 3 s, or does not run. */
struct pacemaker_view *pacemaker_ask(void);
/* The whole CIB as text, to be freed; NULL: the same. */
char *pacemaker_ask_cib(void);
/* A move by pcs or crm has left a constraint that ties the resource to this host. False: there is
 * none, or it can't be asked. */
bool pacemaker_ask_tied(const char *rsc, char host[PACEMAKER_NAME_MAX]);
/* When it does not: is there a QEMU on this host? False: that tells nothing, as the unit's state
 * here is not that of the VM's host. */
bool vm_judge_alone(const char *state, const char *domain, struct vm_verdict *out);

#endif
