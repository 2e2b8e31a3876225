/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The parts of a data path, joined: all but its store, its mount and its map of changes. */
#ifndef VMTWIN_MIRROR_PATH_ASSEMBLY_PARTS_H
#define VMTWIN_MIRROR_PATH_ASSEMBLY_PARTS_H

#include "mirror/path/assembly/data_path.h"
#include "mirror/path/pipeline.h"

/* path has its ring and pool. 0 or -ENOMEM; data_path_free_parts is fine after either. */
int data_path_open_parts(struct data_path *path);
/* No timer of theirs fires any more. */
void data_path_stop_parts(struct data_path *path);
void data_path_free_parts(struct data_path *path);

#endif
