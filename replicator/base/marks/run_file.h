/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Run files: a few keys that one program of a host leaves for others, in VT_RUN_DIR. A file's name
 * is the unit's name and a suffix that includes the dot. Neither function blocks.
 */
#ifndef VMTWIN_BASE_MARKS_RUN_FILE_H
#define VMTWIN_BASE_MARKS_RUN_FILE_H

#include "base/data/kv.h"

/*
 * Replaces the unit's run file with kv, atomically. If kv is empty or the write fails, removes the
 * file. Does nothing if unit is NULL or no valid name.
 */
void vt_run_file_save(const struct vt_kv *kv, const char *unit, const char *suffix);
/* Reads the unit's run file into kv. If that fails, or unit is NULL, kv is empty. */
void vt_run_file_load(struct vt_kv *kv, const char *unit, const char *suffix);

#endif
