/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Messages from a worker to a view's server, on the socket VT_RUN_DIR/UNIT.VIEW_SUFFIX: kind u8,
 * inode u64, offset u64, length u64. The server answers the first three kinds with one byte, in
 * their order. Any other kind says why the view is over, and is the last message. VIEW_MOMENT may
 * bring a descriptor, whose file lists the written segments (mirror/store/written.h).
 */
#ifndef VMTWIN_PROTOCOL_WIRE_VIEWMSG_H
#define VMTWIN_PROTOCOL_WIRE_VIEWMSG_H

#include <stddef.h>
#include <stdint.h>

#define VIEW_SUFFIX "view"
#define VIEW_MSG_SIZE 25
#define VIEW_GRAIN 65536u  /* a range is saved in whole grains of this size */
#define VIEWS_MAX 4	   /* views of one unit at a time */
#define VIEW_WAIT_MS 2000u /* a change waits for a view no longer than this */

enum view_kind {
	VIEW_MOMENT = 1, /* nothing changes until the answer */
	VIEW_SAVE,	 /* this range changes after the answer */
	VIEW_GROW,	 /* like VIEW_SAVE, and it may take that much more space */
	VIEW_UNFIT,	 /* this host's copy is not the VM's present data */
	VIEW_CROWDED,
	VIEW_BUSY, /* operations in flight did not end in time, so the view has no moment */
	VIEW_SLOW,
	VIEW_RESYNC,
	VIEW_STOPS,
	VIEW_KINDS
};

enum view_answer {
	VIEW_DONE,
	/* Only if VIEW_MOMENT has brought that descriptor: */
	VIEW_HASHES, /* answers it, and says that the view's files will be hashed */
	VIEW_HASHED, /* follows at any time, and answers nothing: the hashes are durable */
};

struct view_msg {
	enum view_kind kind;
	uint64_t inode, offset, length;
};

/* Encodes msg into exactly VIEW_MSG_SIZE bytes. */
void view_msg_encode(const struct view_msg *msg, uint8_t out[VIEW_MSG_SIZE]);
/*
 * Decodes a packet into msg. Returns 0, or -EBADMSG if it is malformed or its range does not end
 * below 2^63.
 */
int view_msg_decode(struct view_msg *msg, const void *packet, size_t len);

#endif
