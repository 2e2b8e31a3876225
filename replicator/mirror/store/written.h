/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A set of segments that were written, with a bit for each. Backups hash only these again
 * (docs/internals/BACKUPS.md). Files are identified by their inode number. A lack of room or memory
 * never makes a segment count as unwritten.
 */
#ifndef VMTWIN_MIRROR_STORE_WRITTEN_H
#define VMTWIN_MIRROR_STORE_WRITTEN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define STORE_SEGMENT (UINT64_C(4) << 20)
/* The most that an encoded set takes. That is enough for 120 TiB of files. */
#define STORE_WRITTEN_MAX (4u << 20)

struct store_written;

/* What is encoded with a set. */
struct store_written_head {
	/* The set has all writes since the table of hashes with this id was made; 0: no table. */
	uint64_t table;
	uint64_t next_table; /* for a view: the id of the table that its reader may make */
	/* For the file: what lists the writes that follow it. */
	uint64_t place, map_base;
	uint64_t log[2]; /* the activity log has one of these ids; both 0: it is not needed */
};

/* Returns an empty set, to be freed with store_written_free, or NULL if out of memory. */
struct store_written *store_written_new(void);
/* Frees the set. Accepts NULL. */
void store_written_free(struct store_written *set);

/*
 * Adds the segments of the bytes [start, end) of a file to `set`, a struct store_written. end may
 * be STORE_MAP_TO_END; file 0 means all files.
 */
void store_written_add(void *set, uint64_t file, uint64_t start, uint64_t end);
/* Returns true if the file's segment with this number is in the set. */
bool store_written_has(const struct store_written *set, uint64_t file, uint64_t segment);

/*
 * Returns the *len bytes of the set and its head, which the caller frees, or NULL if out of memory.
 */
uint8_t *store_written_encode(const struct store_written *set,
			      const struct store_written_head *head, size_t *len);
/*
 * Returns the set that `bytes` begins with, and fills *head. Returns NULL if it is damaged, has
 * another format, or memory is short.
 */
struct store_written *store_written_decode(struct store_written_head *head, const uint8_t *bytes,
					   size_t len);

#endif
