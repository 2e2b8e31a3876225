// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Calls the parts of the data path, in the right order, when a stream begins, loses its link, is
 * reversed or ends. Also dispatches the received frames.
 */
#include "mirror/path/assembly/data_path.h"
#include "mirror/path/changes/marks.h"
#include "mirror/path/heal/heal.h"
#include "mirror/path/stream/frames.h"
#include "mirror/path/view/views.h"

/* What belonged to the old stream must not touch the new one. */
static void reset(struct data_path *path)
{
	stream_reset(path);
	heal_cut(path);
	resync_forget(path);
	stream_forget_window(path);
	tree_target_free(path);
}

void data_path_start_source(struct data_path *path, bool by_map)
{
	views_end(path, VIEW_RESYNC);
	reset(path);
	stream_begin(path, STREAM_STARTING);
	resync_start(path, by_map);
	path_finish_all(path);
}

void data_path_start_target(struct data_path *path)
{
	views_end(path, VIEW_RESYNC);
	reset(path);
	stream_begin(path, STREAM_TARGET);
	path_finish_all(path);
}

void data_path_link_down(struct data_path *path)
{
	stream_disconnect(path);
	heal_cut(path);
	if (path->role == STREAM_STARTING) {
		stream_call_off(path);
		resync_forget(path);
	}
	path_finish_all(path);
}

void data_path_end_stream(struct data_path *path)
{
	reset(path);
	store_clear_ids(path->store);
	stages_rest(path);
	path_finish_all(path);
}

void data_path_turn_stream(struct data_path *path)
{
	enum stream_role was = path->role;
	bool connected = path->connected;
	reset(path);
	stream_reverse(path, was, connected);
	path_finish_all(path);
}

void data_path_frame(struct data_path *path, const struct frame_header *h, struct pool_buf *payload)
{
	const uint8_t *data = payload ? payload->data : NULL;
	switch (h->type) {
	case FRAME_ACK:
		if (stream_on_acks(path, data, h->length))
			resync_step(path);
		break;
	case FRAME_NEED:
		resync_on_need(path, h, data);
		break;
	case FRAME_DIRTY:
		resync_on_dirty(path, h, data);
		break;
	case FRAME_FETCH:
		heal_on_fetch(path, h);
		break;
	case FRAME_BLOCK:
		heal_on_block(path, h, data);
		break;
	default:
		stream_apply_frame(path, h, payload); /* takes the payload over */
		return;
	}
	pool_put(payload);
}
