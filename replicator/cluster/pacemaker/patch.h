/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A change of the cluster's configuration in one step. tools.h has the failures. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_PATCH_H
#define VMTWIN_CLUSTER_PACEMAKER_PATCH_H

#include "base/text/xml.h"
#include "cluster/pacemaker/tools.h"

/* 0: Pacemaker finds no errors in that CIB. What it has to say is written to remarks. */
int pacemaker_verify(const xmlDoc *cib, FILE *remarks, struct vt_fail *fail);
/* The difference between two CIBs, to be freed by xmlFreeDoc. NULL: fail says why. */
xmlDoc *pacemaker_make_patch(const xmlDoc *before, const xmlDoc *after, struct vt_fail *fail);
int pacemaker_patch(const xmlDoc *patch, struct vt_fail *fail);

#endif
