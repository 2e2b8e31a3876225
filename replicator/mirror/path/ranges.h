/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who waits for whom: operations on byte ranges in order of arrival. One that overlaps an earlier
 * one still in the table waits for it (S3); all others run side by side. Ranges are rounded
 * outwards to pages, so that buffered and direct I/O never meet in one page. Pure: no I/O.
 */
#ifndef VMTWIN_MIRROR_PATH_RANGES_H
#define VMTWIN_MIRROR_PATH_RANGES_H

#include <stdbool.h>
#include <stdint.h>

#define RANGE_PAGE 4096u
#define RANGE_WHOLE UINT64_MAX /* as length: to the end of everything */

/* Embedded in the operation; private but for reading `blockers`. */
struct range_node {
	uint32_t index;
	uint32_t blockers; /* earlier ones that must end first; 0: may run. Tracking: see below */
};

struct range_entry {
	uint64_t file, start, end; /* end is exclusive, rounded; file 0: every file */
	uint64_t order;		   /* 0: it only tracks */
	struct range_node *node;
};

/* Entries lie in one array without order: a scan touches a few cache lines at a usual depth. */
struct range_table {
	struct range_entry *entries;
	uint32_t count, cap;
	uint64_t next_order;
};

/* cap: most operations at a time. 0 or -ENOMEM. */
int range_init(struct range_table *t, uint32_t cap);
void range_free(struct range_table *t);
/*
 * Adds [start, start+length) of file (an id, not 0). Length 0 or RANGE_WHOLE reaches to the end.
 * Returns how many earlier ones it waits for, or -ENOSPC if the table is full.
 */
int range_add(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
	      uint64_t length);
/* Adds a barrier: waits for everything in the table, and everything later waits for it. */
int range_add_all(struct range_table *t, struct range_node *n);
/*
 * Removes n, which had no blockers, or had (it gave up waiting). Calls ready for each operation
 * that now has none left; ready must not add or remove.
 */
void range_remove(struct range_table *t, struct range_node *n,
		  void (*ready)(void *ctx, struct range_node *n), void *ctx);
/*
 * Notes in n whether anything overlaps this range from now on, or does so already. It waits for
 * nobody, and nobody waits for it. -ENOSPC if the table is full. range_untrack ends it; true:
 * nothing came.
 */
int range_track(struct range_table *t, struct range_node *n, uint64_t file, uint64_t start,
		uint64_t length);
bool range_untrack(struct range_table *t, struct range_node *n);

#endif
