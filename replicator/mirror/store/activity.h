/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of one host: which regions of which files it has changed since the last
 * checkpoint, when both hosts had the same on their disks (docs/internals/RESYNC.md, "The activity
 * log"). This is the table in memory, and the bytes of its file; activity_file.h has the file.
 * Files are known by their inode number.
 *
 * Nothing is allocated after vs_activity_new. If there is no room for a region, every file is
 * named.
 */
#ifndef VMTWIN_MIRROR_STORE_ACTIVITY_H
#define VMTWIN_MIRROR_STORE_ACTIVITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "mirror/store/map.h" /* vs_map_visit, VS_MAP_TO_END */

#define VS_ACTIVITY_BLOCKS 410u
#define VS_ACTIVITY_RECORDS 16400u /* at least twice what makes it long */
#define VS_ACTIVITY_LONG 8192u	   /* 32 GiB: then a checkpoint is due */

struct vs_activity;

struct vs_activity *vs_activity_new(void); /* NULL: no memory */
/* What the file said, given all of it. A negative errno and a reason: it counts for nothing. */
int vs_activity_load(struct vs_activity *log, const uint8_t *bytes, size_t size, uint64_t place,
		     struct vt_fail *fail);
void vs_activity_free(struct vs_activity *log); /* NULL is fine */

/*
 * [start, end) of a file is about to be changed here; end may be VS_MAP_TO_END, and file 0 is every
 * file. True: the file on the disk names it, and so will the next one. Else this is asked again
 * after vs_activity_stored.
 */
bool vs_activity_touch(struct vs_activity *log, uint64_t file, uint64_t start, uint64_t end);
void vs_activity_each(const struct vs_activity *log, vs_map_visit visit, void *ctx);
bool vs_activity_is_long(const struct vs_activity *log);

/* The flush of a checkpoint begins: the next log names what is touched from now on. */
void vs_activity_mark(struct vs_activity *log);
/* Becomes that next log, of another file. Nothing is named on the disk until that is stored. */
void vs_activity_renew(struct vs_activity *log, uint64_t place, uint64_t base, uint64_t id);

/* What the head says: see struct activity_head. id 0: there is none that counts. */
uint64_t vs_activity_id(const struct vs_activity *log);
uint64_t vs_activity_base(const struct vs_activity *log);

/*
 * The file. One round: vs_activity_gather returns what is to be written at *offset; it stays as it
 * is until the round ends. When that is durable, vs_activity_stored ends the round.
 */
bool vs_activity_is_behind(const struct vs_activity *log);
const uint8_t *vs_activity_gather(struct vs_activity *log, size_t *len, uint64_t *offset);
void vs_activity_stored(struct vs_activity *log);

#endif
