/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The files of settings that are the same on both hosts. People edit them on either host. What
 * each host has recorded of them is in SETTINGS_DIR (docs/internals/DISK-FORMAT.md), with each
 * version that was replaced: that may be the last copy of a password.
 *
 * Texts that these functions return are freed with g_free(). An int is 0 or a negative errno.
 */
#ifndef VMTWIN_COMMANDS_SETTINGS_FILES_H
#define VMTWIN_COMMANDS_SETTINGS_FILES_H

#include "base/log.h"
#include "base/marks/settings.h"
#include "commands/settings/decide.h"

/* Returns a descriptor, until whose close nothing is exchanged, or a negative errno. */
int settings_lock(struct vt_fail *fail);
/* Returns the file's text, or NULL if it is absent or cannot be read. */
char *settings_read(enum settings_file file);
/* Writes the file, or with NULL removes it. The caller has the lock. */
int settings_replace(enum settings_file file, const char *text, struct vt_fail *fail);

/* Returns this host's files and their states, for the other host; or NULL. It has secrets. */
char *settings_offer(struct vt_fail *fail);
/* Takes what counts from the other host's offer. Returns this host's offer afterwards, or NULL. */
char *settings_merge(const char *offer, struct vt_fail *fail);
/* Makes this host's version of each file the one that counts. */
int settings_choose_own(struct vt_fail *fail);
/* Returns the file's present state. */
enum settings_state settings_state_of(enum settings_file file);

#endif
