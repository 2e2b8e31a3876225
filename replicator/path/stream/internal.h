/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of stream/, for its own files only. */
#ifndef VMTWIN_PATH_STREAM_INTERNAL_H
#define VMTWIN_PATH_STREAM_INTERNAL_H

#include <assert.h>

#include "path/stream/applied.h"
#include "path/stream/frames.h"

static_assert(AW_SIZE == VD_WINDOW, "the target remembers all that may be sent again");

#define ACK_SIZE 12
#define VD_ACKS_MAX VD_WINDOW /* answers gathered into one VF_ACK: all there can be */
/* In an acknowledgement, for a result: the write is in memory. Another one follows. */
#define VD_IN_MEMORY 1

struct vd_checkpoint_steps {
	uint32_t pending; /* answers that are waited for */
	bool failed;	  /* one of them was an error, or came too late */
	uint64_t id;	  /* of the new activity log */
};

struct vd_strm {
	uint64_t full_ns; /* when the target, here or there, had no space last */

	/* the source */
	struct vd_op *window[VD_WINDOW]; /* unacknowledged, by seq */
	bool unproven;			 /* nothing was acknowledged since the link came back */
	struct vd_checkpoint_steps checkpoint;
	uint8_t scratch[MO_OP_MAX];

	/* the target */
	void (*resync_frame)(struct vd_op *op);
	struct aw_window applied;
	uint8_t acks[VD_ACKS_MAX * ACK_SIZE];
	uint32_t ack_count;
	bool in_memory; /* see vd_set_memory */
	bool lacks;	/* a promised write failed */
	/* Of this stream the tree failed, or a write that the guest was told of; what comes after
	 * it is not done. 0: of none. */
	uint64_t halted;
};

/* sender.c: the frame itself, once or again. */
void vd_send(struct vd_op *op);
/* stream.c: what became of an operation on the target: has it space? */
void vd_note_space(const struct vd_op *op, int res);

#endif
