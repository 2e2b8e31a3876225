// SPDX-License-Identifier: GPL-2.0-or-later
/* Turns the callbacks of the data link and the data path into events for the core. */
#include "mirror/worker/worker.h"

#include <stdio.h>
#include <string.h>

#include "base/paths.h"
#include "mirror/path/verify/verify.h"
#include "protocol/wire/coremsg.h"
#include "mirror/path/view/views.h"

static void on_link_up(void *ctx)
{
	struct worker *w = ctx;
	struct core_event e = {.type = CORE_EVENT_LINK_UP};
	w->link_note[0] = '\0';
	worker_event(w, &e);
}

static void on_link_moved(void *ctx)
{
	struct worker *w = ctx;
	int ring = link_ring(w->link);
	vt_log(VT_NOTICE, w->conf.name,
	       "the data link to %s has moved to ring %d (%s), without a break", w->who.peer_name,
	       ring, w->who.at.peer[ring]);
	worker_report(w);
}

static void on_link_down(void *ctx, const char *text)
{
	struct worker *w = ctx;
	vt_log(VT_WARN, w->conf.name, "data link to %s lost: %s", w->who.peer_name, text);
	snprintf(w->link_note, sizeof w->link_note, "lost: %s", text);
	data_path_link_down(w->path);
	verify_on_link_down(w->verify);
	worker_event_type(w, CORE_EVENT_LINK_DOWN);
}

static void on_core_frame(struct worker *w, const struct frame_header *h,
			  const struct pool_buf *payload)
{
	struct core_event e = {.type = CORE_EVENT_LINK_MSG};
	if (payload && coremsg_decode(&e.u.msg.msg, payload->data, h->length) == 0) {
		if (!worker_undo_intercept_go(w, &e))
			worker_event(w, &e);
	} else
		vt_log(VT_WARN, w->conf.name, "a message of %s on the data link is not understood",
		       w->who.peer_name);
}

static void on_frame(void *ctx, const struct frame_header *h, struct pool_buf *payload)
{
	struct worker *w = ctx;
	if (h->type == FRAME_CHECK || h->type == FRAME_FOUND) {
		verify_frame(w->verify, w->path, h, payload);
		return;
	}
	if (h->type != FRAME_CORE) {
		data_path_frame(w->path, h, payload);
		return;
	}
	on_core_frame(w, h, payload);
	if (payload)
		pool_put(payload);
}

static void on_link_note(void *ctx, enum vt_level level, const char *text)
{
	struct worker *w = ctx;
	vt_log(level, w->conf.name, "%s", text);
	if (level <= VT_WARN)
		snprintf(w->link_note, sizeof w->link_note, "%s", text);
}

void worker_link_open(struct worker *w)
{
	struct vt_fail fail = {};
	struct link_config config = {
	    .unit = w->conf.name,
	    .port = w->conf.port,
	    .peer_port = w->conf.port,
	    .rings = w->who.at.rings,
	    .connector = w->core.config.slot == 0,
	    .timeout_ms = w->conf.link_timeout_ms,
	    .packs = w->conf.compress,
	    .commits_file = w->paths.commits,
	};
	struct link_events events = {
	    .ctx = w,
	    .up = on_link_up,
	    .down = on_link_down,
	    .moved = on_link_moved,
	    .frame = on_frame,
	    .note = on_link_note,
	};
	memcpy(config.unit_id, w->core.d.unit_id, sizeof config.unit_id);
	memcpy(config.self_addr, w->who.at.self, sizeof config.self_addr);
	memcpy(config.peer_addr, w->who.at.peer, sizeof config.peer_addr);
	memcpy(w->link_unit, w->core.d.unit_id, sizeof w->link_unit);
	if (link_derive_key(config.key, VT_AUTHKEY, config.unit_id, &fail) < 0 ||
	    link_open(&w->link, w->ring, w->pool, &config, &events, &fail) < 0)
		worker_die(w, "unit %s: %s", w->conf.name, fail.text);
	explicit_bzero(config.key, sizeof config.key);
}

static void on_sync_done(void *ctx)
{
	worker_event_type(ctx, CORE_EVENT_SYNC_DONE);
}

static void on_carried(void *ctx)
{
	worker_event_type(ctx, CORE_EVENT_CARRIED);
}

static bool is_deciding(const struct worker *w)
{
	return w->actions.waiting || w->event_count > 0;
}

static bool on_flawed(void *ctx, bool flawed)
{
	struct worker *w = ctx;
	if (flawed)
		views_end(w->path, VIEW_UNFIT);
	if (is_deciding(w))
		return false;
	worker_event_type(w, flawed ? CORE_EVENT_FLAWED : CORE_EVENT_REPAIRED);
	return !is_deciding(w);
}

static bool differs(void *ctx)
{
	return verify_differs(((struct worker *)ctx)->verify);
}

static void on_stream_broken(void *ctx, const char *text)
{
	struct worker *w = ctx;
	vt_log(VT_WARN, w->conf.name, "stream with %s broken: %s", w->who.peer_name, text);
	worker_backoff_on_failure(w, text);
	worker_event_type(w, CORE_EVENT_STREAM_BROKEN);
}

static void on_disk_failed(void *ctx, int error, const char *text)
{
	struct worker *w = ctx;
	vt_log(VT_ERR, w->conf.name, "disk error: %s: %s. Check the disk with %s", text,
	       strerror(error < 0 ? -error : error), w->conf.store);
	worker_event_type(w, CORE_EVENT_DISK_FAILED);
}

static void on_set_aside(void *ctx, const char *text)
{
	worker_log(ctx, text);
}

static void on_mount_gone(void *ctx)
{
	struct worker *w = ctx;
	vt_log(VT_ERR, w->conf.name,
	       "the mount %s was taken away from outside; stopping the unit on this host",
	       w->conf.directory);
	/* A guest has lost its disks, and no lease would halt it once this worker has stopped. */
	if (w->core.role != CORE_SECONDARY)
		worker_vm_down(w);
	worker_event_type(w, CORE_EVENT_STOP);
}

struct path_events worker_path_events(struct worker *w)
{
	return (struct path_events){
	    .ctx = w,
	    .resync_done = on_sync_done,
	    .carried = on_carried,
	    .flawed = on_flawed,
	    .stream_broken = on_stream_broken,
	    .disk_failed = on_disk_failed,
	    .bad_sector = worker_disk_bad_sector,
	    .probe = worker_disk_probe,
	    .differs = differs,
	    .set_aside = on_set_aside,
	    .mount_gone = on_mount_gone,
	    .closed = worker_move_closed,
	    .open_waits = worker_move_open_waits,
	};
}
