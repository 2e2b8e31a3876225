/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reading the state that vmtwin-watch keeps (docs/reference/STATE.md). Anybody may. */
#ifndef VMTWIN_BASE_REPORT_STATE_H
#define VMTWIN_BASE_REPORT_STATE_H

#include "base/text/json_read.h"
#include "base/log.h"

#define VT_STATE_OLD_S 30

/* To be freed by json_object_put; NULL: there is none, and fail says why. */
struct json_object *vt_state_load(struct vt_fail *fail);
/* False: it is old, and fail says who is gone. */
bool vt_state_is_fresh(const struct json_object *state, struct vt_fail *fail);
/* vmtwin-watch runs, whether vmtwind does or not. */
bool vt_state_is_kept(void);

#endif
