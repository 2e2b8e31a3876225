/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server's side of the control socket, on libqb's default loop: VT_RUN_DIR/VT_CTL_SOCKET, one
 * packet a message, root only. Programs of releases that don't know it are answered at the name
 * that they use (server_old.c).
 */
#ifndef VMTWIN_PROTOCOL_IPC_SERVER_H
#define VMTWIN_PROTOCOL_IPC_SERVER_H

#include "base/data/kv.h"
#include "base/log.h"

struct vt_ipcs;	     /* the service */
struct vt_ipcs_conn; /* one client */

struct vt_ipcs_ops {
	/* A request. Answer it now or later, once, with vt_ipcs_reply. */
	void (*request)(void *ctx, struct vt_ipcs_conn *conn, const struct vt_kv *kv);
	/* The client went away; conn is invalid after the return. */
	void (*closed)(void *ctx, struct vt_ipcs_conn *conn);
};

/*
 * run_dir: where the socket is made, in a directory that becomes root's alone; NULL: only for older
 * releases, in tests. ops and ctx must outlive the service. 0 and *out is the caller's to close, or
 * negative errno.
 */
int vt_ipcs_open(struct vt_ipcs **out, const char *run_dir, const struct vt_ipcs_ops *ops,
		 void *ctx, struct vt_fail *fail);
void vt_ipcs_close(struct vt_ipcs *ipcs); /* NULL is fine */
/* 0 or negative errno (the client is gone, or the reply too large). */
int vt_ipcs_reply(struct vt_ipcs_conn *conn, const struct vt_kv *kv);

#endif
