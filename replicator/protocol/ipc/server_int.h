/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What server.c and server_old.c share. */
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
	struct vt_ipcs_conn *conns;	   /* those of listen_fd */
	qb_ipcs_service_t *old;		   /* NULL: none */
	qb_ipcs_dispatch_fn_t old_request; /* libqb's, for what comes on a connection of old */
};

struct vt_ipcs_conn {
	struct vt_ipcs *ipcs;
	qb_ipcs_connection_t *old; /* NULL: it is one of listen_fd */
	int fd;
	qb_loop_timer_handle idle; /* runs while no request is being answered */
	struct vt_ipcs_conn *next;
};

/* Passes a message to the service's user, or says that it is none. */
void vt_ipcs_request(struct vt_ipcs_conn *conn, const void *msg, size_t len);
/* 0, or negative errno: older releases can't talk to this one. */
int vt_ipcs_old_open(struct vt_ipcs *ipcs);

#endif
