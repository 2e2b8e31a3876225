/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the cluster's node list from corosync's configuration map, and watches it for changes. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_NODES_H
#define VMTWIN_PROTOCOL_SYSTEM_NODES_H

#include "base/log.h"
#include "protocol/system/names.h"
#include "protocol/wire/nodelist.h"

/*
 * Reads the node list into `nodes`, without resolving any name to an IP address. It blocks while
 * corosync hangs, so the caller must guard against that. Returns 0, or a negative errno with a
 * message in `fail`: -EAGAIN if corosync does not run, -EINVAL if there is no list or a node has no
 * id, and -E2BIG if there are more than VT_NODES_MAX nodes.
 */
int vt_nodes_load(struct vt_nodes *nodes, struct vt_fail *fail);

/* A lasting connection to corosync that is notified when the node list changes. */
struct vt_nodes_feed;
/*
 * Connects to corosync and subscribes to changes. Returns 0 and sets *out, which the caller closes,
 * or a negative errno with a message in `fail`: -EAGAIN if corosync does not answer, or -ENOMEM.
 */
int vt_nodes_feed_open(struct vt_nodes_feed **out, struct vt_fail *fail);
/* Disconnects from corosync and frees the feed. NULL is ignored. */
void vt_nodes_feed_close(struct vt_nodes_feed *watch);
/*
 * Returns a descriptor that becomes readable when something has changed. The caller must then call
 * vt_nodes_feed_read(), which consumes the notification, even if the list is still the same.
 */
int vt_nodes_feed_fd(const struct vt_nodes_feed *watch);
/*
 * Reads the current node list into `nodes`, and the address family that corosync uses for names
 * (totem.ip_version) into *family. Returns 0, or a negative errno with a message in `fail`: -EBUSY
 * if corosync is reloading its file (try again soon), -ECONNRESET if corosync is gone, and -EINVAL
 * or -E2BIG as for vt_nodes_load().
 */
int vt_nodes_feed_read(struct vt_nodes_feed *watch, struct vt_nodes *nodes, enum vt_family *family,
		       struct vt_fail *fail);

#endif
