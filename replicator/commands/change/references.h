/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The settings that name a unit. */
#ifndef VMTWIN_COMMANDS_CHANGE_REFERENCES_H
#define VMTWIN_COMMANDS_CHANGE_REFERENCES_H

#include "base/conf/unitconf.h"

/*
 * Returns a list as in start_after, skip, skip_disks or every, with new_unit wherever it names the
 * unit or its VM. The caller frees it. Pure.
 */
char *references_rename(const char *list, const struct vt_unitconf *unit, const char *new_unit);
/* Does that in this host's files. Returns 0, or a negative errno with the reason in fail. */
int references_follow(const struct vt_unitconf *unit, const char *new_unit, struct vt_fail *fail);

#endif
