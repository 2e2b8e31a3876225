/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The encoding of the era log. It is part of the messages between the hosts and of the file on
 * disk, so a change needs a new COREMSG_VERSION and a new META_FORMAT.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_ERAS_H
#define VMTWIN_PROTOCOL_WIRE_ERAS_H

#include "base/data/buf.h"
#include "protocol/core/msg.h"

/* Appends the era log to w. */
void coremsg_put_log(struct vt_wbuf *w, const struct core_eralog *log);
/* Reads an era log from r. Marks r as failed if the bytes are not a valid log. */
void coremsg_get_log(struct vt_rbuf *r, struct core_eralog *log);

#endif
