/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of stream/, for its own files only. */
#ifndef VMTWIN_MIRROR_PATH_STREAM_INTERNAL_H
#define VMTWIN_MIRROR_PATH_STREAM_INTERNAL_H

#include <assert.h>

#include "mirror/path/stream/applied.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/stream/flush_predictor.h"

static_assert(APPLIED_SIZE == PATH_WINDOW, "the target remembers all that may be sent again");

#define ACK_SIZE 12
#define STREAM_ACKS_MAX PATH_WINDOW /* answers gathered into one FRAME_ACK: all there can be */
/* A result in an acknowledgement: the write is in memory. A second acknowledgement follows. */
#define STREAM_IN_MEMORY 1

struct checkpoint_steps {
	uint32_t pending; /* answers that are waited for */
	bool failed;	  /* one of them was an error, or came too late */
	uint64_t id;	  /* of the new activity log */
};

struct early_flush {
	struct ring_timer timer; /* sends the flush that follows a group of writes */
	struct data_path *path;
	struct flush_predictor predictor;
	uint64_t sent_ns;     /* when the last flush was sent, an early one or the guest's */
	uint64_t durable_seq; /* the last of them that the peer has done, or 0 */
};

struct stream {
	uint64_t full_ns; /* when the target, whichever host that is, last ran out of space */

	/* the source */
	struct path_op *window[PATH_WINDOW]; /* unacknowledged, by seq */
	bool unproven;			     /* nothing was acknowledged since the link came back */
	struct checkpoint_steps checkpoint;
	struct early_flush early;
	uint8_t scratch[METAOP_OP_MAX];

	/* the target */
	void (*resync_frame)(struct path_op *op);
	struct applied_window applied;
	uint8_t acks[STREAM_ACKS_MAX * ACK_SIZE];
	uint32_t ack_count;
	bool in_memory; /* see stream_set_memory */
	bool lacks;	/* an owed write failed */
	/*
	 * The generation of the stream in which the tree, or a write already acknowledged to the
	 * guest, has failed. Its later frames are not applied. 0 if there is none.
	 */
	uint64_t halted;
};

/* sender.c */
/* Sends or resends op's frame on the link. Does nothing while the stream is disconnected. */
void stream_send(struct path_op *op);
/* early_flush.c */
/* Sends an early flush behind op, a guest's write that was just sent, if a flush is predicted. */
void early_flush_follow(const struct path_op *op);
/*
 * Lets op, a guest's flush, join an earlier one that covers all that the guest has had an answer
 * for. Returns true if there is one; op then needs no frame of its own.
 */
bool early_flush_join(struct path_op *op);
/* Takes note of a frame that the peer has acknowledged: of its time, and of what is durable. */
void early_flush_confirmed(const struct path_op *op);
/* stream.c */
/* Records and logs that the target is out of space, if its result res for op says so. */
void stream_note_space(const struct path_op *op, int res);

#endif
