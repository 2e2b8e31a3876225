/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `vmtwin verify`, as the worker answers it. */
#ifndef VMTWIN_MIRROR_WORKER_VERIFY_H
#define VMTWIN_MIRROR_WORKER_VERIFY_H

#include "mirror/worker/worker.h"
#include "mirror/path/verify/verify.h"

/*
 * Answers the requests verify, verify-look and verify-stop (docs/internals/CONTROL.md). *v is the
 * worker's last verification, NULL until one was begun. Returns false if cmd is none of them.
 */
bool worker_answer_verify(struct worker *w, struct verify **v, uint32_t id, const char *cmd,
			  const struct vt_kv *request);

/* Returns true if the secondary's copy is known to be unfit to take over, even when in sync. */
bool worker_verify_flawed(const struct worker *w);

#endif
