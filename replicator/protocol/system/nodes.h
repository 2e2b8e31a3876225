/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The cluster's node list, from corosync's configuration map, and its changes. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_NODES_H
#define VMTWIN_PROTOCOL_SYSTEM_NODES_H

#include "base/log.h"
#include "protocol/system/names.h"
#include "protocol/wire/nodelist.h"

/*
 * Reads the list; no ip is known yet. May block as long as corosync does: guard it. 0; -EAGAIN:
 * corosync does not run; -EINVAL: a node has no id; -E2BIG.
 */
int vt_nodes_load(struct vt_nodes *nodes, struct vt_fail *fail);

/* The same by a connection that stays and hears of changes. */
struct vt_nodes_feed;
int vt_nodes_feed_open(struct vt_nodes_feed **out, struct vt_fail *fail); /* 0 or -EAGAIN */
void vt_nodes_feed_close(struct vt_nodes_feed *watch);			  /* NULL is fine */
/* Readable when something changed: vt_nodes_feed_read then, also if it had nothing to say. */
int vt_nodes_feed_fd(const struct vt_nodes_feed *watch);
/* The list as it is now, and in *family which address of a name corosync takes (totem.ip_version).
 * As vt_nodes_load; -EBUSY: corosync is reading its file again, ask again soon; -ECONNRESET:
 * corosync is gone. */
int vt_nodes_feed_read(struct vt_nodes_feed *watch, struct vt_nodes *nodes, enum vt_family *family,
		       struct vt_fail *fail);

#endif
