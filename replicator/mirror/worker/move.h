/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A live move of the VM: what the worker does between the agents, the mount and core/move.c. */
#ifndef VMTWIN_MIRROR_WORKER_MOVE_H
#define VMTWIN_MIRROR_WORKER_MOVE_H

#include "base/data/kv.h"
#include "protocol/core/core.h"

struct worker;

/* The mirror's share of the guest's pause. */
struct worker_hand_over {
	uint64_t since_ns; /* since when the VM's open has waited; 0: none waits */
	uint32_t took_ms;  /* how long the last granted open has waited */
};

/*
 * Returns what the core needs to know about the mount's use: changes, writers, acknowledged writes
 * that the peer has not confirmed, and whether the guest may be paused.
 */
struct core_use worker_use(const struct worker *w);
/*
 * Passes the state of the move to the mount, and times the hand-over. Call it after each decision
 * and before its actions, so that no writer slips in while the role is given away.
 */
void worker_move_follow(struct worker *w);
/* Logs a notice if a flush or metadata write, begun at since_ns and now done, delayed a move. */
void worker_move_disk_took(const struct worker *w, uint64_t since_ns);
/* Sends CORE_EVENT_CLOSED to the core. A callback of struct path_events; ctx is the worker. */
void worker_move_closed(void *ctx);
/*
 * Tells the core that an open waits (CORE_EVENT_OPEN), and starts timing the hand-over. A callback
 * of struct path_events; ctx is the worker.
 */
void worker_move_open_waits(void *ctx);

/* Starts the agent that receives the VM. */
void worker_move_receive(struct worker *w);
/* Reaps the process of worker_move_receive if it has ended. Does not block. */
void worker_move_reap(struct worker *w);

/*
 * Handles the requests move-begin, move-on, move-park, move-take and move-end; the reply may be
 * sent later. Returns false if cmd is none of them.
 */
bool worker_answer_move(struct worker *w, uint32_t id, const char *cmd);
/* Adds the move's keys to kv, the reply to a monitor (docs/internals/CONTROL.md). */
void worker_move_put(const struct worker *w, struct vt_kv *kv);

#endif
