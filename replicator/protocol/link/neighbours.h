/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Detects whether another unit of this host is committing, so that bulk transfers can yield to it.
 * The links share a small file that says which one carried a flush last, and when. If the file
 * cannot be used, no link yields. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_NEIGHBOURS_H
#define VMTWIN_PROTOCOL_LINK_NEIGHBOURS_H

#include <stdbool.h>
#include <stdint.h>

struct neighbours {
	const char *file; /* the shared file; NULL if there are no neighbours */
	uint64_t self;
	uint64_t announced_ns, heard_ns;
};

/*
 * Records in the file, at most every 100 ms, that this link has sent or received a flush. In both
 * cases the commit needs this host's path to the peer.
 */
void neighbours_announce_flush(struct neighbours *n, uint64_t now_ns);
/* Returns true if another unit's link has carried a flush within the last 500 ms. */
bool neighbours_are_committing(struct neighbours *n, uint64_t now_ns);

#endif
