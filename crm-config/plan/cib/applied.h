/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records which unit file was applied last, so that a host with an older file does not undo what
 * was set from the other host. The note is kept in the CIB, where both hosts see it: in the
 * description of the clone that manages the unit's copies.
 */
#ifndef VMTWIN_CRM_CONFIG_PLAN_CIB_APPLIED_H
#define VMTWIN_CRM_CONFIG_PLAN_CIB_APPLIED_H

#include <time.h>

#include "base/conf/unitconf.h"
#include "crm-config/plan/cib/tree.h"

#define CONFIG_APPLIED_HASH_MAX 9

/* A unit's file, as one host has it. */
struct config_applied {
	char host[VT_HOST_NAME_MAX + 1];
	time_t at; /* in a note: when it was applied; of a file: when it was last changed */
	/* A hash of the file's content. */
	char hash[CONFIG_APPLIED_HASH_MAX];
};

/*
 * Checks that this host's unit file may be applied. Returns 0, or -ESTALE with advice in fail if
 * another host has applied a different file since this one was last changed.
 */
int config_applied_check(const xmlDoc *doc, const char *unit, const struct config_applied *file,
			 struct vt_fail *fail);
/*
 * Records in doc that file is the unit's applied file. Does nothing if the unit has no clone, or if
 * somebody else wrote the clone's description.
 */
void config_applied_record(const xmlDoc *doc, const char *unit, const struct config_applied *file);

#endif
