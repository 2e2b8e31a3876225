/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server of the control socket VT_RUN_DIR/VT_CTL_SOCKET. It runs on libqb's default loop,
 * accepts only root, and takes one message per packet.
 */
#ifndef VMTWIN_PROTOCOL_IPC_SERVER_H
#define VMTWIN_PROTOCOL_IPC_SERVER_H

#include "base/data/kv.h"
#include "base/log.h"

struct vt_ipcs;	     /* the service */
struct vt_ipcs_conn; /* one client */

struct vt_ipcs_ops {
	/* Called for each request. Answer it exactly once with vt_ipcs_reply(), now or later. */
	void (*request)(void *ctx, struct vt_ipcs_conn *conn, const struct vt_kv *kv);
	/* Called when a client has gone. conn is invalid once this returns. */
	void (*closed)(void *ctx, struct vt_ipcs_conn *conn);
};

/*
 * Starts the service. The socket is created in run_dir, which is made accessible to root only. ops
 * and ctx must outlive the service. Returns 0 and sets *out, which the caller closes with
 * vt_ipcs_close(), or a negative errno with a message in `fail`.
 */
int vt_ipcs_open(struct vt_ipcs **out, const char *run_dir, const struct vt_ipcs_ops *ops,
		 void *ctx, struct vt_fail *fail);
/* Closes all connections, removes the socket and frees the service. NULL is ignored. */
void vt_ipcs_close(struct vt_ipcs *ipcs);
/*
 * Sends `kv` to the client as the reply to its request. Returns 0, or a negative errno if the
 * client is gone or the reply is too large.
 */
int vt_ipcs_reply(struct vt_ipcs_conn *conn, const struct vt_kv *kv);

#endif
