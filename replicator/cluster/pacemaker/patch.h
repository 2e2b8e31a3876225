/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes the cluster's configuration in one step, by a patch. tools.h describes the errors. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_PATCH_H
#define VMTWIN_CLUSTER_PACEMAKER_PATCH_H

#include "base/text/xml.h"
#include "cluster/pacemaker/tools.h"

/*
 * Checks a CIB with crm_verify, and writes the tool's messages to remarks. Returns 0 if the CIB has
 * no errors, or else an error of tools.h.
 */
int pacemaker_verify(const xmlDoc *cib, FILE *remarks, struct vt_fail *fail);
/*
 * Returns the patch that turns the CIB `before` into `after`; the caller frees it with
 * xmlFreeDoc(). Returns NULL on failure, with a message in fail. Equal CIBs count as a failure.
 */
xmlDoc *pacemaker_make_patch(const xmlDoc *before, const xmlDoc *after, struct vt_fail *fail);
/* Applies a patch to the cluster's CIB, without retrying. Returns 0, or an error of tools.h. */
int pacemaker_patch(const xmlDoc *patch, struct vt_fail *fail);

#endif
