/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of stream/, for its own files only. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_INTERNAL_H
#define VMTWIN_MIRROR_PATH_STREAM_INTERNAL_H

#include <assert.h>

#include "mirror/path/stream/applied.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/stream/guess.h"

static_assert(APPLIED_SIZE == PATH_WINDOW, "the target remembers all that may be sent again");

#define ACK_SIZE 12
#define STREAM_ACKS_MAX PATH_WINDOW /* answers gathered into one VF_ACK: all there can be */
/* In an acknowledgement, for a result: the write is in memory. Another one follows. */
#define STREAM_IN_MEMORY 1

struct checkpoint_steps {
	uint32_t pending; /* answers that are waited for */
	bool failed;	  /* one of them was an error, or came too late */
	uint64_t id;	  /* of the new activity log */
};

struct early_flush {
	struct guess guess;
	uint64_t seq; /* of the last one, until the guest flushes; else 0 */
};

struct stream {
	uint64_t full_ns; /* when the target, here or there, had no space last */

	/* the source */
	struct path_op *window[PATH_WINDOW]; /* unacknowledged, by seq */
	bool unproven;			     /* nothing was acknowledged since the link came back */
	struct checkpoint_steps checkpoint;
	struct early_flush early;
	uint8_t scratch[MO_OP_MAX];

	/* the target */
	void (*resync_frame)(struct path_op *op);
	struct applied_window applied;
	uint8_t acks[STREAM_ACKS_MAX * ACK_SIZE];
	uint32_t ack_count;
	bool in_memory; /* see stream_set_memory */
	bool lacks;	/* an owed write failed */
	/* Of this stream the tree failed, or a write that the guest was told of; what comes after
	 * it is not done. 0: of none. */
	uint64_t halted;
};

/* sender.c: the frame itself, once or again. */
void stream_send(struct path_op *op);
/* early_flush.c. A write of the guest was sent: a flush may follow it. */
void early_flush_follow(const struct path_op *op);
/* A flush of the guest is about to be sent. True: it has taken the place of an early one. */
bool early_flush_join(struct path_op *op);
/* Any frame was acknowledged. */
void early_flush_time(const struct path_op *op);
/* stream.c: what became of an operation on the target: has it space? */
void stream_note_space(const struct path_op *op, int res);

#endif
