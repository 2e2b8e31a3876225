/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks Pacemaker on this host about the cluster. tools.h has the limits and the failures. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_ASK_H
#define VMTWIN_CLUSTER_PACEMAKER_ASK_H

#include <time.h>

#include "cluster/pacemaker/tools.h"
#include "cluster/pacemaker/state.h"
#include "cluster/pacemaker/verdict.h"

/* What it says, to be freed. NULL: fail has the code. */
struct pacemaker_state *pacemaker_ask(int limit_ms, struct vt_fail *fail);
/* The same for the whole CIB as text. */
char *pacemaker_ask_cib(int limit_ms, struct vt_fail *fail);
/* When it last started the resource, on whichever host. 0: never, or it can't be told. */
time_t pacemaker_ask_started(const char *rsc, int limit_ms);
/* This host's name in the cluster. */
int pacemaker_ask_name(char *name, size_t cap, int limit_ms, struct vt_fail *fail);
/* A move has left a constraint that ties the resource to this host, perhaps one that expires.
 * False: there is none, or it can't be asked. */
bool pacemaker_ask_tied(const char *rsc, char host[PACEMAKER_NAME_MAX], bool *expires);

#endif
