/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Queries Pacemaker on this host about the cluster. tools.h describes time limits and errors. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_ASK_H
#define VMTWIN_CLUSTER_PACEMAKER_ASK_H

#include <time.h>

#include "cluster/pacemaker/tools.h"
#include "cluster/pacemaker/state.h"
#include "cluster/pacemaker/verdict.h"

/*
 * Returns the cluster's current state, which the caller frees. On failure, returns NULL with the
 * code and a message in fail.
 */
struct pacemaker_state *pacemaker_ask(int limit_ms, struct vt_fail *fail);
/*
 * Returns the whole CIB as XML text, which the caller frees. On failure, returns NULL with the code
 * and a message in fail.
 */
char *pacemaker_ask_cib(int limit_ms, struct vt_fail *fail);
/*
 * Returns the time of the resource's last successful start on any host, or 0 if there was none or
 * the query fails.
 */
time_t pacemaker_ask_started(const char *rsc, int limit_ms);
/* Copies this host's node name to `name`. Returns 0, or an error of tools.h. */
int pacemaker_ask_name(char *name, size_t cap, int limit_ms, struct vt_fail *fail);
/*
 * Returns true if a move has left a constraint that ties the resource to a host. That host's name
 * is then stored in `host`, and *expires says whether the constraint has a lifetime. Returns false
 * if there is none, it has expired, or the query fails.
 */
bool pacemaker_ask_move_constraint(const char *rsc, char host[PACEMAKER_NAME_MAX], bool *expires);

#endif
