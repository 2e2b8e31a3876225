/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What readiness says of live moves: what would prevent one, and how long it would take. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_MOVES_H
#define VMTWIN_CRM_CONFIG_SITE_READY_MOVES_H

#include <libvirt/libvirt.h>

#include "crm-config/site/ready/judge.h"

/* Fills `live` of each unit's verdict. It asks the other host about the VMs that run here. */
void rd_judge_moves(struct rd_site *site, virConnectPtr conn, struct vt_ready *out);
/* That host's answer: a line with what it lacks of the needs in the file, if anything. */
int rd_print_obstacle(const char *host, const char *file);

#endif
