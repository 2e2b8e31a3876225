/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A live move of the VM: what the worker does between the agents, the mount and core/move.c. */
#ifndef VMTWIN_MIRROR_WORKER_MOVE_H
#define VMTWIN_MIRROR_WORKER_MOVE_H

#include "base/data/kv.h"
#include "protocol/core/core.h"

struct worker;

/* The mirror's share of the guest's pause. */
struct wk_hand_over {
	uint64_t since_ns; /* the VM's open waits; 0: none does */
	uint32_t took_ms;  /* the last one that was granted */
};

struct vc_use wk_use(const struct worker *w);
/* After each decision, before its actions: no writer may slip in while the role is given away. */
void wk_move_follow(struct worker *w);
/* A flush or a write of the metadata, which the core has waited for since then, is done. */
void wk_move_disk_took(const struct worker *w, uint64_t since_ns);
/* Of struct path_events. */
void wk_move_closed(void *ctx);
void wk_move_open_waits(void *ctx);

/* Starts the agent that receives the VM. */
void wk_move_receive(struct worker *w);
void wk_move_reap(struct worker *w);

/* move-begin, move-on, move-park, move-take and move-end. False: cmd is none of them. */
bool wk_answer_move(struct worker *w, uint32_t id, const char *cmd);
/* For the answer to a monitor: docs/internals/CONTROL.md. */
void wk_move_put(const struct worker *w, struct vt_kv *kv);

#endif
