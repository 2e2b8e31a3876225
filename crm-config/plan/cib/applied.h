/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which unit file was put into force last. The note is in the cluster's configuration, where both
 * hosts see it: in the description of the clone that keeps the unit's copies. So a host whose file
 * is older does not undo what was set from the other host.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_APPLIED_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_APPLIED_H

#include <time.h>

#include "base/conf/unitconf.h"
#include "crm-config/plan/cib/tree.h"

#define CF_APPLIED_HASH_MAX 9

/* A unit's file, as one host has it. */
struct cf_applied {
	char host[VT_HOST_NAME_MAX + 1];
	time_t at; /* in a note: when it was applied; of a file: when it was last changed */
	char hash[CF_APPLIED_HASH_MAX]; /* of what it says */
};

/* -ESTALE: another host has applied another file after this one was last changed, and fail says
 * what to do. Else 0. */
int cf_applied_look(const xmlDoc *doc, const char *unit, const struct cf_applied *file,
		    struct vt_fail *fail);
/* Notes the file as the one in force. A description that somebody else wrote stays; then nothing is
 * noted. */
void cf_applied_note(const xmlDoc *doc, const char *unit, const struct cf_applied *file);

#endif
