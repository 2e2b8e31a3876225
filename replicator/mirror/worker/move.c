// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/worker/move.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>

#include "base/paths.h"
#include "base/process/spawn.h"
#include "mirror/worker/worker.h"
#include "mirror/path/fuse/open.h"

#define SLOW_DISK_MS 250

/* ---- the mount ------------------------------------------------------------------------------- */

struct core_use worker_use(const struct worker *w)
{
	return (struct core_use){
	    .changes = front_changes(w->path),
	    .writers = front_has_writers(w->path),
	    .ahead = worker_is_ahead(w),
	    .may_pause = worker_may_pause(w),
	};
}

void worker_move_follow(struct worker *w)
{
	front_set_move(w->path,
		       (struct path_move){.under_way = w->core.move.stage != CORE_MOVE_NONE,
					  .shut = core_shuts_out_writers(&w->core)});
	if (!w->hand_over.since_ns || w->core.move.open_until_ns)
		return;
	w->hand_over.took_ms =
	    (uint32_t)((vt_boottime_ns() - w->hand_over.since_ns) / VT_NS_PER_MS);
	w->hand_over.since_ns = 0;
}

/* The role changes by three flushes in a row, and the guest is paused meanwhile. */
void worker_move_disk_took(const struct worker *w, uint64_t since_ns)
{
	uint64_t ms = (vt_boottime_ns() - since_ns) / VT_NS_PER_MS;
	if (w->core.move.stage != CORE_MOVE_NONE && ms >= SLOW_DISK_MS)
		vt_log(VT_NOTICE, w->conf.name,
		       "the move has waited %" PRIu64 " ms for a flush of this host's disk", ms);
}

void worker_move_closed(void *ctx)
{
	struct worker *w = ctx;
	worker_event(w, &(struct core_event){.type = CORE_EVENT_CLOSED,
					     .u.changes = front_changes(w->path)});
}

void worker_move_open_waits(void *ctx)
{
	struct worker *w = ctx;
	if (!w->hand_over.since_ns && w->core.role != CORE_PRIMARY)
		w->hand_over.since_ns = vt_boottime_ns();
	worker_event_type(w, CORE_EVENT_OPEN);
}

/* ---- the agents ------------------------------------------------------------------------------ */

void worker_move_reap(struct worker *w)
{
	if (w->receiver_pid && waitpid(w->receiver_pid, NULL, WNOHANG) != 0)
		w->receiver_pid = 0;
}

void worker_move_receive(struct worker *w)
{
	char unit[VT_UNIT_NAME_MAX + 32];
	/* The agents know only workers in the standard run directory. */
	if (strncmp(w->paths.ask, VT_RUN_DIR "/", sizeof VT_RUN_DIR) != 0)
		return;
	snprintf(unit, sizeof unit, "OCF_RESKEY_unit=%s", w->conf.name);
	const char *argv[] = {"/usr/bin/env", unit, VT_VM_AGENT_PATH, "receive", NULL};
	worker_move_reap(w);
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	w->receiver_pid = pid > 0 ? pid : 0;
	if (pid < 0)
		vt_log(VT_ERR, w->conf.name, "the VM cannot move here: %s can't be started: %s",
		       VT_VM_AGENT_PATH, strerror(-pid));
}

bool worker_answer_move(struct worker *w, uint32_t id, const char *cmd)
{
	const struct core_move *m = &w->core.move;
	struct core_event e = {.type = CORE_EVENT_MOVE};
	bool leaves = m->id && m->from_here;
	if (strcmp(cmd, "move-begin") == 0 || strcmp(cmd, "move-on") == 0) {
		if (strcmp(cmd, "move-on") == 0)
			e.u.move = leaves ? m->id : ~m->id;
		worker_ask_core(w, id, &e);
		return true;
	}
	if (strcmp(cmd, "move-take") == 0)
		worker_move_open_waits(w);
	else if (strcmp(cmd, "move-park") != 0 && strcmp(cmd, "move-end") != 0)
		return false;
	else if (leaves && strcmp(cmd, "move-end") == 0)
		worker_event_type(w, CORE_EVENT_MOVE_END);
	else if (leaves && m->stage == CORE_MOVE_COPYING)
		front_park(w->path);
	worker_reply(w, id, 0, NULL);
	return true;
}

/* The host that makes the data link's connection does not use the unit's port itself. */
static void put_tunnel(const struct worker *w, struct vt_kv *kv, int ring)
{
	bool listens = w->core.config.slot == 0;
	char others[WMSG_RINGS * WMSG_ADDR_MAX] = "";
	size_t n = 0;
	for (int i = 0; i < w->who.at.rings && n < sizeof others; i++)
		if (i != ring)
			n += (size_t)snprintf(others + n, sizeof others - n, " %s",
					      w->who.at.self[i]);
	vt_kv_add(kv, "move-id", "%016" PRIx64, w->core.move.id);
	vt_kv_add(kv, "move-listens", "%d", listens);
	vt_kv_add(kv, "move-others", "%s", others);
	vt_kv_add(kv, "move-peer", "%s", w->who.at.peer[ring]);
	vt_kv_add(kv, "move-port", "%u", w->conf.port);
}

void worker_move_put(const struct worker *w, struct vt_kv *kv)
{
	const struct core_move *m = &w->core.move;
	int ring = link_ring(w->link);
	const char *stage = "none";
	if (m->stage != CORE_MOVE_NONE)
		stage = m->from_here ? "leaves" : "arrives";
	vt_kv_add(kv, "move", "%s", stage);
	vt_kv_add(kv, "move-left", "%d", core_has_left(&w->core));
	vt_kv_add(kv, "move-took-ms", "%u", w->hand_over.took_ms);
	if (ring >= 0)
		vt_kv_add(kv, "move-self", "%s", w->who.at.self[ring]);
	if (m->stage != CORE_MOVE_NONE && ring >= 0)
		put_tunnel(w, kv, ring);
}
