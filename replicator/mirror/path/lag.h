/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Bounds the peer's lag in the modes async and flush, where the guest is answered as soon as this
 * host has done an operation. The lag is limited in bytes, in seconds and by the stream's window;
 * beyond that the guest waits for the peer. Frames are sent in order and stay in the window until
 * the peer has applied them, so resuming a broken link recovers all of them.
 */
#ifndef VMTWIN_MIRROR_PATH_LAG_H
#define VMTWIN_MIRROR_PATH_LAG_H

#include "mirror/path/ahead.h"

struct path_op;

/*
 * Returns true if op may be acknowledged to the guest before the peer has it. The sender asks this
 * when it emits the frame, and marks the frame accordingly.
 */
bool lag_may_ack_early(const struct path_op *op);
/*
 * Returns true if the stream may lag, so that earlier frames can keep the peer busy for long. op
 * then does not count as late before its turn has come.
 */
bool lag_delays(const struct path_op *op);
/*
 * Answers the operations that waited at the lag's limit, as far as there is room now. Call it when
 * the peer has confirmed something.
 */
void lag_shrank(struct data_path *path);

#endif
