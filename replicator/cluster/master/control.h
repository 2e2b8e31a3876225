/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests that agents and commands send to the control socket. */
#ifndef VMTWIN_CLUSTER_MASTER_CONTROL_H
#define VMTWIN_CLUSTER_MASTER_CONTROL_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/data/kv.h"

struct master;
struct master_unit;
struct vt_fail;
struct vt_ipcs_conn;
struct wmsg_request;

enum master_request_state {
	MASTER_REQ_WAITING, /* waits for the unit to be attached */
	MASTER_REQ_SENT,    /* was sent to the worker */
	MASTER_REQ_ENDING,  /* stop: the worker agreed, its death is awaited */
};

struct master_request {
	struct master_request *next;
	struct master *m;
	struct master_unit *unit;
	struct vt_ipcs_conn *conn; /* NULL: the client went away */
	uint32_t id;
	enum master_request_state state;
	char cmd[16];
	struct vt_kv kv;
	qb_loop_timer_handle timer;
};

/*
 * Opens the control socket and serves its requests. Returns 0, or a negative errno with a message
 * in fail.
 */
int master_control_open(struct master *m, struct vt_fail *fail);
/* Sends the unit's waiting requests to its worker, if that is attached. */
void master_control_send_waiting(struct master_unit *unit);
/*
 * Answers the unit's pending monitor requests in the worker's place, with the role primary or
 * secondary.
 */
void master_control_answer_monitors(struct master_unit *unit, bool primary);
/*
 * Passes a worker's reply to the client. A late reply is dropped, and a successful stop is answered
 * only when the worker has exited.
 */
void master_control_reply(struct master_unit *unit, const struct wmsg_request *reply);
/*
 * Answers the unit's requests after its worker has ended; text is the reason for those that fail.
 * During a planned restart, they wait for the next worker instead.
 */
void master_control_gone(struct master_unit *unit, const char *text);
/* Answers the unit's requests that still wait for its worker with the error rc and text. */
void master_control_refuse(struct master_unit *unit, int rc, const char *text);

/* Checks which VMs run on this host, and reports changes to the other host (running.c). */
void master_running_follow(struct master *m);

#endif
