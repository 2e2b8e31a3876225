/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `vmtwin verify`, as the worker answers it. */
#ifndef VMTWIN_MIRROR_WORKER_VERIFY_H
#define VMTWIN_MIRROR_WORKER_VERIFY_H

#include "mirror/worker/worker.h"
#include "mirror/path/verify/verify.h"

/* Answers the request if it is one of these (docs/internals/CONTROL.md). *v is the worker's: NULL
 * until one was begun. */
bool wk_answer_verify(struct worker *w, struct verify **v, uint32_t id, const char *cmd,
		      const struct vt_kv *request);

/* It is known that the secondary's copy cannot take over, although the two are in sync. */
bool wk_verify_flawed(const struct worker *w);

#endif
