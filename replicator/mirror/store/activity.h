/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The activity log of one host: the regions of files that it has changed since the last checkpoint,
 * when both hosts had the same data on their disks (docs/internals/RESYNC.md, "The activity log").
 * This module keeps the table in memory and encodes it; activity_file.h handles the file. Files are
 * identified by their inode number.
 *
 * Nothing is allocated after store_activity_new. If the table has no room for a region, it lists
 * all files as changed.
 */
#ifndef VMTWIN_MIRROR_STORE_ACTIVITY_H
#define VMTWIN_MIRROR_STORE_ACTIVITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "mirror/store/map.h" /* store_map_visit, STORE_MAP_TO_END */

#define STORE_ACTIVITY_BLOCKS 410u
/* The table's capacity in regions: at least twice STORE_ACTIVITY_LONG. */
#define STORE_ACTIVITY_RECORDS 16400u
#define STORE_ACTIVITY_LONG 8192u /* 32 GiB: then a checkpoint is due */

struct store_activity;

/* Returns an empty log, to be freed with store_activity_free, or NULL if out of memory. */
struct store_activity *store_activity_new(void);
/*
 * Fills a new log from the whole content of its file. place is the file's identity (placed.h).
 * Returns 0, or a negative errno with the reason in fail. After an error the log is empty.
 */
int store_activity_load(struct store_activity *log, const uint8_t *bytes, size_t size,
			uint64_t place, struct vt_fail *fail);
/* Frees the log. Accepts NULL. */
void store_activity_free(struct store_activity *log);

/*
 * Records that the bytes [start, end) of a file are about to be changed on this host. end may be
 * STORE_MAP_TO_END; file 0 means all files. Returns true if the log on disk already lists the
 * range, as the next log will too. Otherwise the caller must ask again after store_activity_stored.
 */
bool store_activity_touch(struct store_activity *log, uint64_t file, uint64_t start, uint64_t end);
/* Calls visit for each byte range that the log lists. */
void store_activity_each(const struct store_activity *log, store_map_visit visit, void *ctx);
/*
 * Returns true if a checkpoint is due: the log has STORE_ACTIVITY_LONG regions, or lists all files.
 */
bool store_activity_is_long(const struct store_activity *log);

/* Notes that a checkpoint's flush begins. The next log lists what is touched from now on. */
void store_activity_mark(struct store_activity *log);
/*
 * Starts the next log, for a new file and with a new header. It keeps only the regions touched
 * since store_activity_mark. None of them counts as being on disk until the new file is stored.
 */
void store_activity_renew(struct store_activity *log, uint64_t place, uint64_t base, uint64_t id);

/* Returns the id in the log's header (struct activity_head), or 0 if there is no valid log. */
uint64_t store_activity_id(const struct store_activity *log);
/* Returns the field `base` of the log's header (struct activity_head). */
uint64_t store_activity_base(const struct store_activity *log);

/* Returns true if the table has changes that are not yet stored in its file. */
bool store_activity_is_behind(const struct store_activity *log);
/*
 * Begins a round of writing; store_activity_is_behind must be true. Returns the *len bytes to write
 * at *offset of the file. They belong to the log, and stay unchanged until the round ends.
 */
const uint8_t *store_activity_gather(struct store_activity *log, size_t *len, uint64_t *offset);
/* Ends the round. Call it when the bytes from store_activity_gather are durable. */
void store_activity_stored(struct store_activity *log);

#endif
