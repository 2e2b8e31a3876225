/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A few keys that one program of a host leaves for others, in VT_RUN_DIR/UNIT.SUFFIX. Neither
 * function blocks. If one fails, or unit is NULL, there are no keys. */
#ifndef VMTWIN_BASE_REPORT_RUN_FILE_H
#define VMTWIN_BASE_REPORT_RUN_FILE_H

#include "base/data/kv.h"

void vt_run_file_save(const struct vt_kv *kv, const char *unit, const char *suffix);
void vt_run_file_load(struct vt_kv *kv, const char *unit, const char *suffix);

#endif
