/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs Pacemaker's tools, and classifies their failures. The commands run them only through this
 * folder; vmtwind and the agents, which have their own ways to wait, take the paths. With CIB_file
 * in the environment, that file takes the place of the cluster.
 *
 * Each function of this folder that runs a tool fails with one of these codes, and with a whole
 * message in `fail`, which may be NULL:
 *   PACEMAKER_DOWN     Pacemaker does not run on this host
 *   PACEMAKER_LATE     it has not answered within the limit; a change may still take effect
 *   PACEMAKER_REFUSED  the tool has ended with another error
 *   any other          the tool can't be run, or its answer is not understood
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_TOOLS_H
#define VMTWIN_CLUSTER_PACEMAKER_TOOLS_H

#include <errno.h>

#include "base/log.h"
#include "base/process/spawn.h"

#define ATTRD_UPDATER "/usr/sbin/attrd_updater"
#define CIBADMIN "/usr/sbin/cibadmin"
#define CRMADMIN "/usr/sbin/crmadmin"
#define CRM_ATTRIBUTE "/usr/sbin/crm_attribute"
#define CRM_DIFF "/usr/sbin/crm_diff"
#define CRM_MON "/usr/sbin/crm_mon"
#define CRM_NODE "/usr/sbin/crm_node"
#define CRM_RESOURCE "/usr/sbin/crm_resource"
#define CRM_SIMULATE "/usr/sbin/crm_simulate"
#define CRM_VERIFY "/usr/sbin/crm_verify"
#define PACEMAKERD "/usr/sbin/pacemakerd"
#define STONITH_ADMIN "/usr/sbin/stonith_admin"

#define PACEMAKER_DOWN (-EHOSTDOWN)
#define PACEMAKER_LATE (-ETIMEDOUT)
#define PACEMAKER_REFUSED (-EREMOTEIO)

/*
 * The time limits for a status display and for a job. Retrying would only add to the load that
 * makes Pacemaker late, so a job asks once and waits.
 */
#define PACEMAKER_STATUS_TIMEOUT_MS 3000
#define PACEMAKER_JOB_TIMEOUT_MS 180000

struct pacemaker_call {
	const char *const *argv;
	int limit_ms;
	bool once;   /* do not retry while one of Pacemaker's daemons restarts */
	int success; /* the exit code that means success */
	/* If not NULL, receives the standard output on success; the caller frees it. */
	char **output;
	/*
	 * If not NULL, receives the standard error or NULL, also on failure; the caller frees it.
	 */
	char **errors;
};

/*
 * Runs a tool within call->limit_ms; for use in this folder only. Returns 0 if it exits with
 * call->success, or else one of the errors above with a message in fail.
 */
int pacemaker_run(const struct pacemaker_call *call, struct vt_fail *fail);

#endif
