/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does another unit of this host commit? Their links share a small file that says who has carried
 * a flush last, and when. If it cannot be used, nobody gives way. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_NEIGHBOURS_H
#define VMTWIN_PROTOCOL_LINK_NEIGHBOURS_H

#include <stdbool.h>
#include <stdint.h>

struct neighbours {
	const char *file; /* NULL: there are none */
	uint64_t self;
	uint64_t told_ns, heard_ns;
};

/* A flush was sent or received. In both cases its commit needs this host's way to the peer. */
void neighbours_tell(struct neighbours *n, uint64_t now_ns);
bool neighbours_commit(struct neighbours *n, uint64_t now_ns);

#endif
