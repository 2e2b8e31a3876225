/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The conflict table, which orders operations on byte ranges by their arrival. An operation that
 * overlaps an earlier one in the table waits for it (S3); all others run concurrently. Ranges are
 * rounded outwards to pages, so that buffered and direct I/O never meet in one page. It does no
 * I/O.
 */
#ifndef VMTWIN_MIRROR_PATH_RANGES_H
#define VMTWIN_MIRROR_PATH_RANGES_H

#include <stdbool.h>
#include <stdint.h>

#define RANGE_PAGE 4096u
#define RANGE_WHOLE UINT64_MAX /* as a length: up to the end of the file */

/* Embedded in the operation; private but for reading `blockers`. */
struct range_node {
	uint32_t index;
	/*
	 * The number of earlier operations that must end first; 0 if it may run. For a tracking
	 * node, the number of overlaps seen.
	 */
	uint32_t blockers;
};

struct range_entry {
	uint64_t file, start, end; /* end is exclusive, rounded; file 0: every file */
	uint64_t order;		   /* the order of arrival; 0 for an entry that only tracks */
	struct range_node *node;
};

/* Entries lie in one array without order: a scan touches a few cache lines at a usual depth. */
struct range_table {
	struct range_entry *entries;
	uint32_t count, cap;
	uint64_t next_order;
};

/* Allocates a table for at most cap operations at a time. Returns 0 or -ENOMEM. */
int range_init(struct range_table *t, uint32_t cap);
/* Frees the table's memory and leaves it empty. */
void range_free(struct range_table *t);
/*
 * Adds [start, start+length) of file (an id, not 0). Length 0 or RANGE_WHOLE reaches to the end.
 * Returns how many earlier ones it waits for, or -ENOSPC if the table is full.
 */
int range_add(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
	      uint64_t length);
/*
 * Adds a barrier, which waits for everything in the table; everything later waits for it. Returns
 * how many earlier operations it waits for, or -ENOSPC if the table is full.
 */
int range_add_all(struct range_table *t, struct range_node *n);
/*
 * Removes n, whether it has run or has given up waiting. Calls ready for each operation that now
 * has no blockers left; ready must not add or remove entries.
 */
void range_remove(struct range_table *t, struct range_node *n,
		  void (*ready)(void *ctx, struct range_node *n), void *ctx);
/*
 * Starts recording in n whether any operation overlaps this range, now or later. n neither waits
 * nor blocks others. Returns how many overlap it now, or -ENOSPC if the table is full.
 */
int range_track(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
		uint64_t length);
/* Ends range_track and removes n. Returns true if no operation has overlapped the range. */
bool range_untrack(struct range_table *t, struct range_node *n);

#endif
