/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Mode async: the guest is answered when this host has done it, ahead of the peer. How far ahead is
 * bounded in bytes and in seconds, and by the stream's window; beyond that it waits for the peer.
 * The frames went out in order and stay in the window until the peer has applied them, so a broken
 * link costs nothing that a resume does not bring.
 */
#ifndef VMTWIN_PATH_LAG_H
#define VMTWIN_PATH_LAG_H

#include "path/ahead.h"
#include "path/lag_ring.h"

struct vd_op;

struct vd_lag {
	size_t max_bytes;
	uint64_t max_ns;
	uint64_t until_ns; /* vd_trust_ahead */
	uint64_t stream;   /* path->gen of the one in which the guest is told ahead; 0: none */
	bool full;	   /* somebody waits although it is done here */
	struct kp_ring ring;
};

bool vd_lag_is_on(const struct vd_path *path);
/* As the frame goes out: may the guest be told ahead of the peer? That marks the frame. */
bool vd_lag_tells(const struct vd_op *op);
/* Done here. True: the guest may be answered now; what the stream still needs is kept in the ring,
 * and the request's buffer is given back. */
bool vd_lag_keeps(struct vd_op *op);
/* What was sent before it may keep the peer busy for long: it is not late before its turn. */
bool vd_lag_delays(const struct vd_op *op);
/* The peer has confirmed something: who waited may be answered now. */
void vd_lag_shrank(struct vd_path *path);
/* The operation ends. */
void vd_lag_ends(struct vd_op *op);

#endif
