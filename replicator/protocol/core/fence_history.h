/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reduces a fencing history to what the gate may use (docs/internals/PROTOCOL.md). For each node,
 * that is an opaque id of the last successful off or reboot, its record, and whether one is under
 * way. Unfencing ("on") proves nothing. Callers only test records for inequality, never for being
 * newer, because the times come from several hosts' clocks, which may be set. Nothing here makes a
 * system call.
 */
#ifndef VMTWIN_PROTOCOL_CORE_FENCE_HISTORY_H
#define VMTWIN_PROTOCOL_CORE_FENCE_HISTORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define VT_FENCE_NODES 64	/* the most nodes; more give -E2BIG */
#define VT_FENCE_LINE_MAX 24576 /* bytes of one snapshot as text */

enum vt_fence_state {
	VT_FENCE_PENDING, /* asked for or being done */
	VT_FENCE_DONE,	  /* succeeded */
	VT_FENCE_OTHER,	  /* failed, or a duplicate of another request; it is ignored */
};

struct vt_fence_entry { /* one action of the history; strings may be NULL */
	const char *target;
	const char *action;
	const char *origin; /* node that asked */
	enum vt_fence_state state;
	int64_t completed_s; /* wall clock of the host that did it */
	int64_t completed_ns;
};

struct vt_fence_node {
	char name[VT_HOST_NAME_MAX + 1];
	uint64_t record; /* identity of its last successful off or reboot; 0: none */
	bool pending;
	int64_t last_s, last_ns; /* when that completed; only for vt_fence_add() */
};

struct vt_fence_snapshot {
	bool known;	  /* false: the fencer could not be asked; the rest means nothing */
	uint64_t read_ns; /* CLOCK_BOOTTIME before the fencer was asked */
	unsigned nodes;
	struct vt_fence_node node[VT_FENCE_NODES];
};

/*
 * Merges one entry of the history into the snapshot. Entries may come in any order; all but pending
 * or successful off and reboot actions are ignored. Returns 0, or -E2BIG if there are too many
 * nodes.
 */
int vt_fence_add(struct vt_fence_snapshot *snap, const struct vt_fence_entry *entry);
/* Returns the snapshot's entry for the node `name`, or NULL if the history has nothing about it. */
const struct vt_fence_node *vt_fence_find(const struct vt_fence_snapshot *snap, const char *name);

/*
 * A fencer may lose its history in a restart or cleanup, and get old entries back from its peers
 * later. But the gate needs a record that changes only when a host was fenced. So a record that was
 * seen once never counts as new again, and one that has vanished remains the last one.
 */
#define VT_FENCE_SEEN 32 /* records kept for each node; the oldest is dropped */

struct vt_fence_memory {
	unsigned nodes;
	struct {
		char name[VT_HOST_NAME_MAX + 1];
		uint64_t last;
		unsigned next; /* place in seen for the next one */
		uint64_t seen[VT_FENCE_SEEN];
	} node[VT_FENCE_NODES];
};

/*
 * Adds the snapshot's records to `memory`, and then sets each node's record in the snapshot to the
 * last one that was new when it was seen. Does nothing if snap->known is false.
 */
void vt_fence_remember(struct vt_fence_memory *memory, struct vt_fence_snapshot *snap);

/*
 * Counts the fencings that were announced as they happened. The history cannot replace that.
 * Fencers exchange their histories up to half a minute after they meet, so on a rebooted host an
 * old entry that arrives late would look like a fencing since the pairing. And a clock that was set
 * back hides a new entry behind an older one. So the history only shows what is under way, and a
 * completed fencing counts from its announcement.
 */
struct vt_fence_live {
	uint64_t nonce; /* of this listener: drawn at its start, not 0 */
	unsigned nodes;
	struct {
		char name[VT_HOST_NAME_MAX + 1];
		uint64_t count;
	} node[VT_FENCE_NODES];
};

/*
 * Counts a fencing of `target` that has just succeeded. Actions other than off and reboot are
 * ignored. Returns 0, or -E2BIG if there are too many nodes.
 */
int vt_fence_heard(struct vt_fence_live *live, const char *target, const char *action);
/*
 * Replaces the records of a known snapshot by values derived from `live`. A node's record then
 * changes with each announced fencing, and is 0 before the first. Returns 0, or -E2BIG if there are
 * too many nodes.
 */
int vt_fence_apply(const struct vt_fence_live *live, struct vt_fence_snapshot *snap);

/*
 * Writes the snapshot to `out` as the line that the watcher sends to the master: "known READ_NS
 * NODE RECORD PENDING ...\n" or "unknown READ_NS\n". Returns its length in bytes, or -EMSGSIZE if
 * it does not fit into `cap`.
 */
int vt_fence_format(const struct vt_fence_snapshot *snap, char *out, size_t cap);
/*
 * Parses a line from vt_fence_format(), of `len` bytes with or without its newline, into `snap`.
 * Returns 0, or -EBADMSG.
 */
int vt_fence_parse(struct vt_fence_snapshot *snap, const char *line, size_t len);
/* The prefix of the line "failed NODE\n", which reports that a fencing of NODE has just failed. */
#define VT_FENCE_FAILED "failed "

#endif
