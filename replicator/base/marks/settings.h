/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of settings that both hosts share (commands/settings/files.h), and their conflicts. */
#ifndef VMTWIN_BASE_MARKS_SETTINGS_H
#define VMTWIN_BASE_MARKS_SETTINGS_H

#include "base/paths.h"

#define SETTINGS_DIR VT_EVENTS_DIR "/settings" /* root only */
#define SETTINGS_RECORD "record.json"
#define SETTINGS_SOUND_ALERTS "alert.conf.sound" /* its last version without an error */

enum settings_file { SETTINGS_ALERT, SETTINGS_BACKUP, SETTINGS_PASSWORD, SETTINGS_FILES };
extern const char *const settings_paths[SETTINGS_FILES];

/* Returns a bit for each file of which the hosts had different versions when they last compared. */
unsigned settings_conflicts(void);

#endif
