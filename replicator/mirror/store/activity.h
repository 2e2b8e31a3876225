/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of one host: the regions of files that it has changed since the last checkpoint,
 * when both hosts had the same data on their disks (docs/internals/RESYNC.md, "The activity log").
 * This module keeps the table in memory and encodes it; activity_file.h handles the file. Files are
 * identified by their inode number.
 *
 * Nothing is allocated after vs_activity_new. If the table has no room for a region, it lists all
 * files as changed.
 */
#ifndef VMTWIN_MIRROR_STORE_ACTIVITY_H
#define VMTWIN_MIRROR_STORE_ACTIVITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "mirror/store/map.h" /* vs_map_visit, VS_MAP_TO_END */

#define VS_ACTIVITY_BLOCKS 410u
/* The table's capacity in regions: at least twice VS_ACTIVITY_LONG. */
#define VS_ACTIVITY_RECORDS 16400u
#define VS_ACTIVITY_LONG 8192u /* 32 GiB: then a checkpoint is due */

struct vs_activity;

/* Returns an empty log, to be freed with vs_activity_free, or NULL if out of memory. */
struct vs_activity *vs_activity_new(void);
/*
 * Fills a new log from the whole content of its file. place is the file's identity (placed.h).
 * Returns 0, or a negative errno with the reason in fail. After an error the log is empty.
 */
int vs_activity_load(struct vs_activity *log, const uint8_t *bytes, size_t size, uint64_t place,
		     struct vt_fail *fail);
void vs_activity_free(struct vs_activity *log); /* NULL is fine */

/*
 * Records that the bytes [start, end) of a file are about to be changed on this host. end may be
 * VS_MAP_TO_END; file 0 means all files. Returns true if the log on disk already lists the range,
 * as the next log will too. Otherwise the caller must ask again after vs_activity_stored.
 */
bool vs_activity_touch(struct vs_activity *log, uint64_t file, uint64_t start, uint64_t end);
/* Calls visit for each byte range that the log lists. */
void vs_activity_each(const struct vs_activity *log, vs_map_visit visit, void *ctx);
/* Returns true if a checkpoint is due: the log has VS_ACTIVITY_LONG regions, or lists all files. */
bool vs_activity_is_long(const struct vs_activity *log);

/* Notes that a checkpoint's flush begins. The next log lists what is touched from now on. */
void vs_activity_mark(struct vs_activity *log);
/*
 * Starts the next log, for a new file and with a new header. It keeps only the regions touched
 * since vs_activity_mark. None of them counts as being on disk until the new file is stored.
 */
void vs_activity_renew(struct vs_activity *log, uint64_t place, uint64_t base, uint64_t id);

/* Returns the id in the log's header (struct activity_head), or 0 if there is no valid log. */
uint64_t vs_activity_id(const struct vs_activity *log);
/* Returns the field `base` of the log's header (struct activity_head). */
uint64_t vs_activity_base(const struct vs_activity *log);

/* Returns true if the table has changes that are not yet stored in its file. */
bool vs_activity_is_behind(const struct vs_activity *log);
/*
 * Begins a round of writing; vs_activity_is_behind must be true. Returns the *len bytes to write at
 * *offset of the file. They belong to the log, and stay unchanged until the round ends.
 */
const uint8_t *vs_activity_gather(struct vs_activity *log, size_t *len, uint64_t *offset);
/* Ends the round. Call it when the bytes from vs_activity_gather are durable. */
void vs_activity_stored(struct vs_activity *log);

#endif
