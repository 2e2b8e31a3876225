/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Declarations shared by server.c and server_old.c. */
#ifndef VMTWIN_PROTOCOL_IPC_SERVER_INT_H
#define VMTWIN_PROTOCOL_IPC_SERVER_INT_H

#include <qb/qbipcs.h>
#include <qb/qbloop.h>

#include "protocol/ipc/server.h"

struct vt_ipcs {
	const struct vt_ipcs_ops *ops;
	void *ctx;
	int listen_fd; /* -1: none */
	char path[108];
	unsigned count;
	struct vt_ipcs_conn *conns;	   /* the connections accepted on listen_fd */
	qb_ipcs_service_t *old;		   /* the service for older releases, or NULL */
	qb_ipcs_dispatch_fn_t old_request; /* libqb's handler for requests on `old` */
};

struct vt_ipcs_conn {
	struct vt_ipcs *ipcs;
	qb_ipcs_connection_t *old; /* NULL if the client has connected to listen_fd */
	int fd;
	qb_loop_timer_handle idle; /* runs while no request is being answered */
	struct vt_ipcs_conn *next;
};

/*
 * Decodes a message of `len` bytes and passes it to ops->request. If the message is not a valid
 * request, it replies with rc -EBADMSG instead.
 */
void vt_ipcs_request(struct vt_ipcs_conn *conn, const void *msg, size_t len);
/*
 * Starts the libqb service for clients of older releases, and stores it in ipcs->old. Returns 0, or
 * a negative errno, in which case those clients cannot reach this daemon.
 */
int vt_ipcs_old_open(struct vt_ipcs *ipcs);

#endif
