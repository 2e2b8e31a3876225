/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the target of a resync by maps tells its source: the ranges that its map of changes names.
 */
#ifndef VMTWIN_PATH_RESYNC_SCOPE_H
#define VMTWIN_PATH_RESYNC_SCOPE_H

#include "path/pipeline.h"

/* Target: the whole tree is there, and the source has not been told so yet. their_note: of
 * VF_TREE_END, see vd_log_note. */
void vd_named_send(struct vd_path *path, uint64_t their_note);
/* Source: a part of it has come. */
void vd_on_named(struct vd_path *path, const struct vf_header *h, const void *payload);

#endif
