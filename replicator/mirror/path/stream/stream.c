// SPDX-License-Identifier: GPL-2.0-or-later
/* Beginning, breaking, resuming, turning and ending the stream. */
#include <stdlib.h>

#include "mirror/path/stream/internal.h"

#define FULL_SHOWN_NS 5000000000u      /* what lacks space is tried again each second */
#define FULL_LOG_AGAIN_NS 60000000000u /* after so long without a lack, the next one is logged */

int stream_open(struct data_path *path, void (*resync_frame)(struct path_op *op))
{
	path->stream = calloc(1, sizeof *path->stream);
	if (!path->stream)
		return -ENOMEM;
	path->stream->resync_frame = resync_frame;
	path->next_seq = path->oldest_seq = 1;
	path->next_id = 1;
	return 0;
}

void stream_free(struct data_path *path)
{
	free(path->stream);
	path->stream = NULL;
}

void stream_set_link(struct data_path *path, struct link *link)
{
	path->link = link;
}

void stream_reset(struct data_path *path)
{
	path->gen++;
	path->broken = false;
	path->connected = false;
	path->resumable = false;
	path->stream->ack_count = 0;
	path->stream->in_memory = false;
	path->role = STREAM_NONE;
}

void stream_begin(struct data_path *path, enum stream_role role)
{
	store_clear_ids(path->store);
	path->next_id = 1;
	/*
	 * A target's map has ended with the write that it lacked. A source may have been forced by
	 * the operator, and then its copy is the one that both hosts keep.
	 */
	path->stream->lacks = false;
	path->role = role;
	if (role != STREAM_TARGET)
		return;
	path->undurable = true; /* what the hashes find equal may only be in memory */
	applied_reset(&path->stream->applied);
	path->connected = true;
}

void stream_become_source(struct data_path *path)
{
	path->role = STREAM_SOURCE;
	path->connected = true;
	path->resumable = true;
}

void stream_call_off(struct data_path *path)
{
	path->role = STREAM_NONE;
}

void stream_reverse(struct data_path *path, enum stream_role was, bool connected)
{
	path->connected = connected;
	if (was == STREAM_TARGET) {
		path->role = STREAM_SOURCE;
		path->resumable = true;
	} else if (was == STREAM_SOURCE) {
		applied_reset(&path->stream->applied);
		path->role = STREAM_TARGET;
	}
}

/* The guest's writes stay in the window, and hold.c holds them. */
void stream_disconnect(struct data_path *path)
{
	path->connected = false;
	/* The source resends those frames, and they are acknowledged then. */
	path->stream->ack_count = 0;
	/* A resync or a repair keeps no buffers for resending, so a new resync has to start. */
	if (path_resyncing(path) || path_repairing(path))
		path->resumable = false;
	for (uint64_t seq = path->oldest_seq; seq < path->next_seq; seq++) {
		struct path_op *op = path->stream->window[seq % PATH_WINDOW];
		if (op && op->on_ack)
			path_transition(op, WRITE_LINK_DOWN);
	}
}

void stream_resume(struct data_path *path)
{
	if (!link_is_up(path->link))
		return; /* the link is lost again; another call will follow */
	if (path->role == STREAM_TARGET) {
		path->connected = !path->broken;
		return;
	}
	if (path->role != STREAM_SOURCE || path->broken || !path->resumable) {
		path_break_stream(path, "frames of the broken connection are no longer in memory");
		/* Report it again: if the stream was broken before, the core has ignored that. */
		path_defer(path, PATH_EVENT_BROKEN);
		return;
	}
	path->connected = true;
	path->stream->unproven = path->oldest_seq < path->next_seq;
	for (uint64_t seq = path->oldest_seq; seq < path->next_seq; seq++)
		if (path->stream->window[seq % PATH_WINDOW])
			stream_send(path->stream->window[seq % PATH_WINDOW]);
	if (!path->stream->unproven)
		path_defer(path, PATH_EVENT_CARRIED);
	path_pump(path);
}

void stream_note_space(const struct path_op *op, int res)
{
	struct data_path *path = op->path;
	/* A refusal under FRAME_IF_ROOM does not count, because it leaves some space free. */
	if (!path_no_space(res) || op->zero_mode & FRAME_IF_ROOM)
		return;
	uint64_t now = vt_boottime_ns();
	if (path->stream->full_ns == 0 || now - path->stream->full_ns > FULL_LOG_AGAIN_NS)
		vt_log(VT_WARN, path->unit,
		       "%s has no space for the copy, which is incomplete until there is. Free "
		       "some on the disk of its store",
		       path->role == STREAM_TARGET ? "this host" : "the other host");
	path->stream->full_ns = now;
}

bool stream_lacks_space(const struct data_path *path)
{
	return path->stream->full_ns && vt_boottime_ns() - path->stream->full_ns < FULL_SHOWN_NS;
}
