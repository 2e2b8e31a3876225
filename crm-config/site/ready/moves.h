/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Readiness for live moves: what would prevent one, and how long it would take. */
#ifndef VMTWIN_CRM_CONFIG_SITE_READY_MOVES_H
#define VMTWIN_CRM_CONFIG_SITE_READY_MOVES_H

#include <libvirt/libvirt.h>

#include "crm-config/site/ready/judge.h"

/* Fills in `live` of each unit's entry in out. Asks the other host about the VMs that run here. */
void ready_judge_moves(struct ready_site *site, virConnectPtr conn, struct vt_ready *out);
/*
 * Implements vmtwin-ready --arrival. Prints what this host, called host, lacks of the VM's needs in
 * file, if anything. Returns the exit code: 0 if it could check, whatever the result, else 1.
 */
int ready_print_obstacle(const char *host, const char *file);

#endif
