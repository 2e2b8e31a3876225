/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A unit in the master: starting its worker, and handling the worker's messages and its exit. */
#ifndef VMTWIN_CLUSTER_MASTER_UNITS_UNIT_H
#define VMTWIN_CLUSTER_MASTER_UNITS_UNIT_H

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>
#include <time.h>

#include "base/conf/unitconf.h"
#include "base/data/kv.h"
#include "base/report/progress.h"
#include "base/text/domain.h"
#include "cluster/master/units/disk.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/queue.h"
#include "cluster/master/units/unit_files.h"
#include "protocol/wire/wmsg.h"

struct master;
struct vt_fail;

enum master_state {
	MASTER_DOWN,	  /* no worker */
	MASTER_STARTING,  /* started by us, its socket is not there yet */
	MASTER_SEEKING,	  /* a worker lives, but we are not connected */
	MASTER_CONNECTED, /* connected, WMSG_HELLO not yet here */
	/* WMSG_HELLO is here; WMSG_ATTACH waits for the cluster or a readable unit file */
	MASTER_GREETED,
	MASTER_ATTACHED,
	MASTER_DYING, /* the connection ended; checking whether the worker did too */
};

struct master_unit {
	struct master_unit *next;
	struct master *m;
	char name[VT_UNIT_NAME_MAX + 1];
	char rsc[128];	   /* the Pacemaker resource; "" if not known yet */
	char problem[512]; /* why the unit is not attached, for people; "": nothing known */
	bool has_conf;
	int conf_error; /* why the unit file cannot be read; 0 if it can */
	struct vt_unitconf conf;
	struct master_unit_file file; /* newer than conf, if it has changed while the unit runs */
	char peer_name[VT_HOST_NAME_MAX + 1]; /* known while attached */
	uint32_t peer_node;		      /* 0: not attached */
	struct wmsg_addresses at;	      /* as last sent to the worker */
	uint8_t avoided_rings;		      /* as last sent to the worker */

	enum master_state state;
	int fd;		      /* -1: not connected */
	int pidfd;	      /* -1: pid not known */
	pid_t pid;	      /* of the worker we are or were connected to; 0: none */
	pid_t child;	      /* started by us and not reaped; 0: none */
	uint64_t incarnation; /* 0: not known */
	unsigned tries;
	bool stopping;	 /* the worker has accepted a stop, so its exit is expected */
	bool detach;	 /* to be detached as soon as we are out of its callbacks */
	bool restarting; /* stopped by a command that will start it again: nobody else notices */
	qb_loop_timer_handle restart_timer;
	/* The worker has left a monitor unanswered, so its last status may be out of date. */
	bool silent;
	qb_loop_timer_handle timer;
	struct master_queue out;
	struct master_disk disk;

	bool has_status, has_peer_status;
	time_t vm_since;	    /* when its QEMU was started on this host; 0: there is none */
	char vm_uuid[VT_UUID_TEXT]; /* of that domain, or "" */
	struct wmsg_status status;
	struct vt_kv peer_status;
	struct master_published published[MASTER_KINDS];
	bool score_deferred;		   /* a higher score waits until Pacemaker is idle */
	struct vt_progress progress_shown; /* what MASTER_PROGRESS says, and since when */
	uint64_t progress_ns;
	bool fresh;	      /* we have started its worker, and it has had no score since */
	uint64_t deferred_ns; /* since when its first score waits; 0: it does not */
	qb_loop_timer_handle order_timer;
	uint64_t orphaned_ns; /* when its peer was lost while it was not primary here; 0: never */
	uint64_t waits_ns;    /* since when its VM is seen to wait for Pacemaker; 0: it does not */
};

/* Returns the entry of the unit with that name, or NULL if there is none. */
struct master_unit *master_unit_find(struct master *m, const char *name);
/*
 * Returns the unit's entry, creating it if necessary; m owns it. Returns NULL if there are
 * VT_UNITS_MAX already, or memory runs out.
 */
struct master_unit *master_unit_get(struct master *m, const char *name);
/* Finds the workers that have outlived an earlier master, and connects to them. Called at start. */
void master_units_scan(struct master *m);
/* Creates an entry for each unit that has a unit file. */
void master_units_add_configured(struct master *m);
/*
 * Starts the unit's worker, or connects to one that runs, without waiting for it. rsc names the
 * Pacemaker resource; NULL or "" keeps the known name. Returns 0, also if the unit is started
 * already, or a negative errno with a message in fail.
 */
int master_unit_start(struct master_unit *unit, const char *rsc, struct vt_fail *fail);
/* Returns true if a worker holds the lock on the unit's pid file, or that cannot be checked. */
bool master_unit_alive(struct master_unit *unit);
/* Handles the exit of a worker that this master started. status is its wait status. */
void master_unit_child_ended(struct master_unit *unit, int status);
/* Handles one message from the unit's worker. */
void master_unit_message(struct master_unit *unit, struct wmsg_msg *msg);
/* Marks an attached worker as not answering, and logs and publishes that. */
void master_unit_mark_silent(struct master_unit *unit);
/* Reports the worker's end to the peer and disconnects it, after it was sent SIGKILL. */
void master_unit_killed(struct master_unit *unit);
/*
 * Closes the worker's socket after it has ended or was given up. Then finds out whether the worker
 * is dead, and reconnects if it is not.
 */
void master_unit_disconnected(struct master_unit *unit);
/* Reads the unit file into unit->conf, and sets has_conf, conf_error and, on failure, problem. */
void master_unit_load_conf(struct master_unit *unit);

#endif
