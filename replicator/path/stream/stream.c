// SPDX-License-Identifier: GPL-2.0-or-later
/* Beginning, breaking, resuming, turning and ending the stream. */
#include <stdlib.h>

#include "path/stream/internal.h"

#define FULL_SHOWN_NS 5000000000u /* what lacks space is tried again each second */
#define FULL_ANEW_NS 60000000000u /* after so long without a lack, the next one is logged */

int vd_stream_open(struct vd_path *path, void (*resync_frame)(struct vd_op *op))
{
	path->stream = calloc(1, sizeof *path->stream);
	if (!path->stream)
		return -ENOMEM;
	path->stream->resync_frame = resync_frame;
	path->next_seq = path->oldest_seq = 1;
	path->next_id = 1;
	return 0;
}

void vd_stream_free(struct vd_path *path)
{
	free(path->stream);
	path->stream = NULL;
}

void vd_set_link(struct vd_path *path, struct vl_link *link)
{
	path->link = link;
}

void vd_stream_reset(struct vd_path *path)
{
	path->gen++;
	path->broken = false;
	path->connected = false;
	path->resumable = false;
	path->stream->ack_count = 0;
	path->stream->in_memory = false;
	path->role = VD_STREAM_NONE;
}

void vd_stream_begin(struct vd_path *path, enum vd_stream role)
{
	vs_clear_ids(path->store);
	path->next_id = 1;
	/* A target's map has ended with that write. A source may have been forced by the operator:
	 * its copy is what both go on with. */
	path->stream->lacks = false;
	path->role = role;
	if (role != VD_STREAM_TARGET)
		return;
	path->undurable = true; /* what the hashes find equal may only be in memory */
	aw_reset(&path->stream->applied);
	path->connected = true;
}

void vd_stream_flows(struct vd_path *path)
{
	path->role = VD_STREAM_SOURCE;
	path->connected = true;
	path->resumable = true;
}

void vd_stream_call_off(struct vd_path *path)
{
	path->role = VD_STREAM_NONE;
}

void vd_stream_reverse(struct vd_path *path, enum vd_stream was, bool connected)
{
	path->connected = connected;
	if (was == VD_STREAM_TARGET) {
		path->role = VD_STREAM_SOURCE;
		path->resumable = true;
	} else if (was == VD_STREAM_SOURCE) {
		aw_reset(&path->stream->applied);
		path->role = VD_STREAM_TARGET;
	}
}

/* The guest's writes stay in the window, and hold.c holds them. */
void vd_stream_disconnect(struct vd_path *path)
{
	path->connected = false;
	path->stream->ack_count = 0; /* asked for again by what is sent again */
	if (vd_sync_running(path) || vd_repairing(path))
		path->resumable = false; /* these keep no buffers: a resync starts anew */
	for (uint64_t seq = path->oldest_seq; seq < path->next_seq; seq++) {
		struct vd_op *op = path->stream->window[seq % VD_WINDOW];
		if (op && op->on_ack)
			vd_take(op, WRITE_LINK_DOWN);
	}
}

void vd_resume(struct vd_path *path)
{
	if (!vl_is_up(path->link))
		return; /* lost again meanwhile: we'll be asked once more */
	if (path->role == VD_STREAM_TARGET) {
		path->connected = !path->broken;
		return;
	}
	if (path->role != VD_STREAM_SOURCE || path->broken || !path->resumable) {
		vd_broken(path, "frames of the broken connection are no longer in memory");
		/* if it was broken before, the core has passed that over */
		vd_defer(path, VD_EV_BROKEN);
		return;
	}
	path->connected = true;
	path->stream->unproven = path->oldest_seq < path->next_seq;
	for (uint64_t seq = path->oldest_seq; seq < path->next_seq; seq++)
		if (path->stream->window[seq % VD_WINDOW])
			vd_send(path->stream->window[seq % VD_WINDOW]);
	if (!path->stream->unproven)
		vd_defer(path, VD_EV_CARRIED);
	vd_pump(path);
}

void vd_note_space(const struct vd_op *op, int res)
{
	struct vd_path *path = op->path;
	if (!vd_no_space(res) || op->zero_mode & VF_IF_ROOM) /* that leaves some of it */
		return;
	uint64_t now = vt_boottime_ns();
	if (path->stream->full_ns == 0 || now - path->stream->full_ns > FULL_ANEW_NS)
		vt_log(VT_WARN, path->unit,
		       "%s has no space for the copy, which is incomplete until there is. Free "
		       "some "
		       "on the disk of its store",
		       path->role == VD_STREAM_TARGET ? "this host" : "the other host");
	path->stream->full_ns = now;
}

bool vd_stream_lacks_space(const struct vd_path *path)
{
	return path->stream->full_ns && vt_boottime_ns() - path->stream->full_ns < FULL_SHOWN_NS;
}
