/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Creates and frees the parts of a data path, except its store, mount and map of changes. */
#ifndef VMTWIN_MIRROR_PATH_ASSEMBLY_PARTS_H
#define VMTWIN_MIRROR_PATH_ASSEMBLY_PARTS_H

#include "mirror/path/assembly/data_path.h"
#include "mirror/path/pipeline.h"

/*
 * Creates the pipeline and the state of stream, heal and resync. path->ring and path->pool must be
 * set. Returns 0 or -ENOMEM; data_path_free_parts may be called in either case.
 */
int data_path_open_parts(struct data_path *path);
/* Cancels the timers of the pipeline's events and of the resync. */
void data_path_stop_parts(struct data_path *path);
/* Frees what data_path_open_parts has created. No operation may be in use. */
void data_path_free_parts(struct data_path *path);

#endif
