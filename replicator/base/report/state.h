/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the state file that vmtwin-watch writes (docs/reference/STATE.md). Any user may do so. */
#ifndef VMTWIN_BASE_REPORT_STATE_H
#define VMTWIN_BASE_REPORT_STATE_H

#include "base/text/json_read.h"
#include "base/log.h"

#define VT_STATE_OLD_S 30

/*
 * Returns the parsed state file, which the caller frees with json_object_put(), or NULL with a
 * message in fail.
 */
struct json_object *vt_state_load(struct vt_fail *fail);
/*
 * Returns true if the state is at most VT_STATE_OLD_S seconds old. Otherwise fail says whether
 * vmtwin-watch or vmtwind has to be restarted.
 */
bool vt_state_is_fresh(const struct json_object *state, struct vt_fail *fail);
/*
 * Returns true if vmtwin-watch runs, that is, has written the state file within VT_STATE_OLD_S
 * seconds. vmtwind need not run.
 */
bool vt_state_is_kept(void);

#endif
