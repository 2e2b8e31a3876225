/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Modes async and flush: the guest is answered when this host has done it, ahead of the peer. How
 * far ahead is bounded in bytes and in seconds, and by the stream's window; beyond that it waits
 * for the peer. The frames went out in order and stay in the window until the peer has applied
 * them, so a broken link costs nothing that a resume does not bring.
 */
#ifndef VMTWIN_MIRROR_PATH_LAG_H
#define VMTWIN_MIRROR_PATH_LAG_H

#include "mirror/path/ahead.h"

struct path_op;

/* As the frame goes out: may the guest be told ahead of the peer? That marks the frame. */
bool lag_tells(const struct path_op *op);
/* What was sent before it may keep the peer busy for long: it is not late before its turn. */
bool lag_delays(const struct path_op *op);
/* The peer has confirmed something: who waited may be answered now. */
void lag_shrank(struct data_path *path);

#endif
