/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What this host's disk cannot read is fetched from the other host, and written back. That makes a
 * bad sector readable again.
 *
 *   heal.c    finds the bad blocks of a read, asks for them, and writes them back
 *   answer.c  the other host's half
 *
 * No repair may overwrite a newer write. So the source holds the range when it sends the question
 * or the answer, and the target takes it when that arrives: both are at one point of the stream.
 */
#ifndef VMTWIN_MIRROR_PATH_HEAL_HEAL_H
#define VMTWIN_MIRROR_PATH_HEAL_HEAL_H

#include "mirror/path/pipeline.h"

/* May the source of a resync take that block from its target? */
typedef bool (*heal_target_has)(const struct data_path *path, const struct vs_inode *inode,
				uint64_t offset);

/* 0 or -ENOMEM. */
int heal_open(struct data_path *path, heal_target_has target_has);
void heal_free(struct data_path *path);
/* A local_read has failed with res, which is path_unreadable. It is done again, with repairs, and
 * ends as a local_read does. op must hold no range. */
void heal_read(struct path_op *op, int res, void (*done)(struct path_op *op, int res));
/* The link or the stream has ended: no answer will come. */
void heal_cut(struct data_path *path);
void heal_on_block(struct data_path *path, const struct vf_header *h, const void *bytes);
void heal_on_fetch(struct data_path *path, const struct vf_header *h);

#endif
