/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Changes of a unit's file. It keeps its other lines, comments, owner and permissions. "changes"
 * are lines of key=value; a key without a value is taken out, so that its default counts. All
 * keys and values of a changed file get their plain form (plain.h).
 */
#ifndef VMTWIN_BASE_CONF_UNITFILE_H
#define VMTWIN_BASE_CONF_UNITFILE_H

#include <stdbool.h>

#include "base/log.h"
#include "base/conf/mode.h"

/* 0 if each line is a change that an existing unit can take; else -EINVAL with fail. */
int vt_unitfile_check_changes(const char *changes, struct vt_fail *fail);
/* Changes text, which has room for VT_CONF_FILE_MAX bytes. 0 if it is a valid file before and
 * after, else negative errno with fail. path: for messages. */
int vt_unitfile_edit(char *text, const char *unit, const char *path, const char *changes,
		     struct vt_fail *fail);
/* One change of such a text, or of another file with that syntax. Its meaning is not checked. */
int vt_unitfile_put(char *text, const char *key, const char *value, struct vt_fail *fail);
/* vt_unitfile_edit for the file in dir: complete or not at all, and durable. 1: changed, 0: it says
 * so already; or negative errno with fail. */
int vt_unitfile_set(const char *dir, const char *unit, const char *changes, struct vt_fail *fail);
int vt_unitfile_set_mode(const char *dir, const char *unit, enum vt_mode mode,
			 struct vt_fail *fail);

#define VT_UNITFILE_KEY_MAX 300
/* Finds a key that two valid files do not have alike, other than the store, which is each host's
 * own. False: there is none. */
bool vt_unitfile_differ(const char *a, const char *b, char key[VT_UNITFILE_KEY_MAX]);
/* The value of a key that only vmtwin-config takes from the unit's file; "": it has none. */
void vt_unitfile_value(const char *dir, const char *unit, const char *key, char *out, size_t cap);

#endif
