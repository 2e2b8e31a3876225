/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A live move of the VM: what the worker does between the agents, the mount and core/move.c. */
#ifndef VMTWIN_MIRROR_WORKER_MOVE_H
#define VMTWIN_MIRROR_WORKER_MOVE_H

#include "base/data/kv.h"
#include "protocol/core/core.h"

struct worker;

/* The mirror's share of the guest's pause. */
struct wk_hand_over {
	uint64_t since_ns; /* since when the VM's open has waited; 0: none waits */
	uint32_t took_ms;  /* how long the last granted open has waited */
};

/*
 * Returns what the core needs to know about the mount's use: changes, writers, acknowledged writes
 * that the peer has not confirmed, and whether the guest may be paused.
 */
struct vc_use wk_use(const struct worker *w);
/*
 * Passes the state of the move to the mount, and times the hand-over. Call it after each decision
 * and before its actions, so that no writer slips in while the role is given away.
 */
void wk_move_follow(struct worker *w);
/* Logs a notice if a flush or metadata write, begun at since_ns and now done, delayed a move. */
void wk_move_disk_took(const struct worker *w, uint64_t since_ns);
/* Sends VC_E_CLOSED to the core. A callback of struct path_events; ctx is the worker. */
void wk_move_closed(void *ctx);
/*
 * Tells the core that an open waits (VC_E_OPEN), and starts timing the hand-over. A callback of
 * struct path_events; ctx is the worker.
 */
void wk_move_open_waits(void *ctx);

/* Starts the agent that receives the VM. */
void wk_move_receive(struct worker *w);
/* Reaps the process of wk_move_receive if it has ended. Does not block. */
void wk_move_reap(struct worker *w);

/*
 * Handles the requests move-begin, move-on, move-park, move-take and move-end; the reply may be
 * sent later. Returns false if cmd is none of them.
 */
bool wk_answer_move(struct worker *w, uint32_t id, const char *cmd);
/* Adds the move's keys to kv, the reply to a monitor (docs/internals/CONTROL.md). */
void wk_move_put(const struct worker *w, struct vt_kv *kv);

#endif
