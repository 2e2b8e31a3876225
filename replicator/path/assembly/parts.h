/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of a data path, joined: all but its store, its mount and its map of changes. */
#ifndef VMTWIN_PATH_ASSEMBLY_PARTS_H
#define VMTWIN_PATH_ASSEMBLY_PARTS_H

#include "path/assembly/data_path.h"
#include "path/pipeline.h"

/* path has its ring and pool. 0 or -ENOMEM; vd_parts_free is fine after either. */
int vd_parts_open(struct vd_path *path);
/* No timer of theirs fires any more. */
void vd_parts_stop(struct vd_path *path);
void vd_parts_free(struct vd_path *path);

#endif
