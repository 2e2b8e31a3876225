// SPDX-License-Identifier: GPL-2.0-or-later
/* A stream begins, loses its link, turns or ends: what each part does then, and in which order. */
#include "path/assembly/data_path.h"
#include "path/changes/marks.h"
#include "path/stream/frames.h"

/* What belonged to the old stream must not touch the new one. */
static void reset(struct vd_path *path)
{
	vd_stream_reset(path);
	vd_sync_forget(path);
	vd_forget_window(path);
	vd_target_free(path);
}

void vd_source_start(struct vd_path *path, bool by_map)
{
	reset(path);
	vd_stream_begin(path, VD_STREAM_STARTING);
	vd_sync_start(path, by_map);
	vd_finish_all(path);
}

void vd_target_start(struct vd_path *path)
{
	reset(path);
	vd_stream_begin(path, VD_STREAM_TARGET);
	vd_finish_all(path);
}

void vd_link_down(struct vd_path *path)
{
	vd_stream_disconnect(path);
	if (path->role == VD_STREAM_STARTING) {
		vd_stream_call_off(path);
		vd_sync_forget(path);
	}
	vd_finish_all(path);
}

void vd_stream_end(struct vd_path *path)
{
	reset(path);
	vs_clear_ids(path->store);
	vd_stages_rest(path);
	vd_finish_all(path);
}

void vd_stream_turn(struct vd_path *path)
{
	enum vd_stream was = path->role;
	bool connected = path->connected;
	reset(path);
	vd_stream_reverse(path, was, connected);
	vd_finish_all(path);
}

void vd_frame(struct vd_path *path, const struct vf_header *h, struct vp_buf *payload)
{
	const uint8_t *data = payload ? payload->data : NULL;
	switch (h->type) {
	case VF_ACK:
		if (vd_on_acks(path, data, h->length))
			vd_sync_step(path);
		break;
	case VF_NEED:
		vd_on_need(path, h, data);
		break;
	case VF_NAMED:
		vd_on_named(path, h, data);
		break;
	default:
		vd_apply_frame(path, h, payload); /* takes the payload over */
		return;
	}
	vp_put(payload);
}
