// SPDX-License-Identifier: GPL-2.0-or-later
/* What the data link and the data path report becomes the core's events. */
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
	struct vc_event e = {.type = VC_E_LINK_UP};
	e.u.peer_promises = vl_peer_promises(w->link);
	e.u.peer_modes = vl_peer_compares(w->link); /* no release has only one of them */
	e.u.peer_hands_over = vl_peer_hands_over(w->link);
	w->link_note[0] = '\0';
	wk_event(w, &e);
}

static void on_link_moved(void *ctx)
{
	struct worker *w = ctx;
	int ring = vl_ring(w->link);
	vt_log(VT_NOTICE, w->conf.name,
	       "the data link to %s has moved to ring %d (%s), without a break", w->who.peer_name,
	       ring, w->who.at.peer[ring]);
	wk_report(w);
}

static void on_link_down(void *ctx, const char *text)
{
	struct worker *w = ctx;
	vt_log(VT_WARN, w->conf.name, "data link to %s lost: %s", w->who.peer_name, text);
	snprintf(w->link_note, sizeof w->link_note, "lost: %s", text);
	data_path_link_down(w->path);
	verify_on_link_down(w->verify);
	wk_event_type(w, VC_E_LINK_DOWN);
}

static void on_core_frame(struct worker *w, const struct vf_header *h, const struct vp_buf *payload)
{
	struct vc_event e = {.type = VC_E_LINK_MSG};
	if (payload && vx_decode(&e.u.msg.msg, payload->data, h->length) == 0) {
		if (!wk_undo_intercept_go(w, &e))
			wk_event(w, &e);
	} else
		vt_log(VT_WARN, w->conf.name, "a message of %s on the data link is not understood",
		       w->who.peer_name);
}

static void on_frame(void *ctx, const struct vf_header *h, struct vp_buf *payload)
{
	struct worker *w = ctx;
	if (h->type == VF_CHECK || h->type == VF_FOUND) {
		verify_frame(w->verify, w->path, h, payload);
		return;
	}
	if (h->type != VF_CORE) {
		data_path_frame(w->path, h, payload);
		return;
	}
	on_core_frame(w, h, payload);
	if (payload)
		vp_put(payload);
}

static void on_link_note(void *ctx, enum vt_level level, const char *text)
{
	struct worker *w = ctx;
	vt_log(level, w->conf.name, "%s", text);
	if (level <= VT_WARN)
		snprintf(w->link_note, sizeof w->link_note, "%s", text);
}

void wk_link_open(struct worker *w)
{
	struct vt_fail fail = {0};
	struct vl_config config = {
	    .unit = w->conf.name,
	    .port = w->conf.port,
	    .peer_port = w->conf.port,
	    .rings = w->who.at.rings,
	    .connector = w->core.config.slot == 0,
	    .timeout_ms = w->conf.link_timeout_ms,
	    .compares = true,
	    .logs = true,
	    .packs = w->conf.compress,
	    .commits_file = w->paths.commits,
	};
	struct vl_events events = {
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
	if (vl_derive_key(config.key, VT_AUTHKEY, config.unit_id, &fail) < 0 ||
	    vl_open(&w->link, w->ring, w->pool, &config, &events, &fail) < 0)
		wk_die(w, "unit %s: %s", w->conf.name, fail.text);
	explicit_bzero(config.key, sizeof config.key);
}

static void on_sync_done(void *ctx)
{
	wk_event_type(ctx, VC_E_SYNC_DONE);
}

static void on_carried(void *ctx)
{
	wk_event_type(ctx, VC_E_CARRIED);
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
	wk_event_type(w, flawed ? VC_E_FLAWED : VC_E_REPAIRED);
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
	wk_backoff_on_failure(w, text);
	wk_event_type(w, VC_E_STREAM_BROKEN);
}

static void on_disk_failed(void *ctx, int error, const char *text)
{
	struct worker *w = ctx;
	vt_log(VT_ERR, w->conf.name, "disk error: %s: %s. Check the disk with %s", text,
	       strerror(error < 0 ? -error : error), w->conf.store);
	wk_event_type(w, VC_E_DISK_FAILED);
}

static void on_set_aside(void *ctx, const char *text)
{
	wk_log(ctx, text);
}

static void on_mount_gone(void *ctx)
{
	struct worker *w = ctx;
	vt_log(VT_ERR, w->conf.name,
	       "the mount %s was taken away from outside; stopping the unit on this host",
	       w->conf.directory);
	/* A guest has lost its disks, and no lease would halt it once this worker has stopped. */
	if (w->core.role != VC_SECONDARY)
		wk_vm_down(w);
	wk_event_type(w, VC_E_STOP);
}

struct path_events wk_path_events(struct worker *w)
{
	return (struct path_events){
	    .ctx = w,
	    .resync_done = on_sync_done,
	    .carried = on_carried,
	    .flawed = on_flawed,
	    .stream_broken = on_stream_broken,
	    .disk_failed = on_disk_failed,
	    .bad_sector = wk_disk_bad_sector,
	    .probe = wk_disk_probe,
	    .differs = differs,
	    .set_aside = on_set_aside,
	    .mount_gone = on_mount_gone,
	    .closed = wk_move_closed,
	    .open_waits = wk_move_open_waits,
	};
}
