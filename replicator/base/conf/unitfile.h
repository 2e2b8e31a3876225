/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Edits a unit's file, and keeps its other lines, comments, owner and permissions. `changes`
 * consists of key=value lines; a key with an empty value is removed, so that its default applies.
 * All keys and values of a changed file get their plain form (plain.h).
 */
#ifndef VMTWIN_BASE_CONF_UNITFILE_H
#define VMTWIN_BASE_CONF_UNITFILE_H

#include <stdbool.h>

#include "base/log.h"
#include "base/conf/mode.h"

/*
 * Checks that each line of changes is key=value, and that no key is fixed for an existing unit.
 * Values are not checked. Returns 0, or -EINVAL with a message in fail.
 */
int vt_unitfile_check_changes(const char *changes, struct vt_fail *fail);
/*
 * Applies changes to text, a unit's file in a buffer of VT_CONF_FILE_MAX bytes; path is only for
 * messages. Returns 0 if the text is valid both before and after. Otherwise returns a negative
 * errno with a message in fail, and text may have been changed.
 */
int vt_unitfile_edit(char *text, const char *unit, const char *path, const char *changes,
		     struct vt_fail *fail);
/*
 * Sets one key in text, or removes it if value is "", without checking its meaning. text is a
 * unit's file or another with that syntax, in a buffer of VT_CONF_FILE_MAX bytes. Returns 0, or a
 * negative errno with a message in fail.
 */
int vt_unitfile_put(char *text, const char *key, const char *value, struct vt_fail *fail);
/*
 * Applies changes to the unit's file in dir, atomically and durably. Returns 1 if the file was
 * changed, 0 if it needed no change, or a negative errno with a message in fail.
 */
int vt_unitfile_set(const char *dir, const char *unit, const char *changes, struct vt_fail *fail);
/*
 * Sets `mode` in the unit's file in dir. Returns 1 if the file was changed, 0 if it needed no
 * change, or a negative errno with a message in fail: -EOPNOTSUPP for a unit on DRBD.
 */
int vt_unitfile_set_mode(const char *dir, const char *unit, enum vt_mode mode,
			 struct vt_fail *fail);

#define VT_UNITFILE_KEY_MAX 300
/*
 * Compares the texts of two valid unit files, ignoring `store`, which is each host's own. Returns
 * true if they differ, and writes one of the differing keys to key.
 */
bool vt_unitfile_differ(const char *a, const char *b, char key[VT_UNITFILE_KEY_MAX]);
/*
 * Copies the value of key in the unit's file in dir to out[cap], or "" if the key is not set or the
 * file is unreadable. This is for keys that only vmtwin-config interprets.
 */
void vt_unitfile_value(const char *dir, const char *unit, const char *key, char *out, size_t cap);

#endif
