/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Bytes of the log of eras. They are part of the messages between the hosts and of the file on
 * disk: a change needs a new VX_VERSION and a new META_FORMAT.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_ERAS_H
#define VMTWIN_PROTOCOL_WIRE_ERAS_H

#include "base/data/buf.h"
#include "protocol/core/msg.h"

void vx_put_log(struct vt_wbuf *w, const struct vc_eralog *log);
/* Marks r as failed if the bytes are no log. */
void vx_get_log(struct vt_rbuf *r, struct vc_eralog *log);

#endif
