/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The worker: one process a unit, one thread, one ring. It drives the decision core and carries out
 * its actions in order; data path and link do the work (docs/internals/ARCHITECTURE.md).
 */
#ifndef VMTWIN_MIRROR_WORKER_WORKER_H
#define VMTWIN_MIRROR_WORKER_WORKER_H

#include "base/conf/unitconf.h"
#include "protocol/core/core.h"
#include "mirror/worker/disk.h"
#include "mirror/worker/figures.h"
#include "mirror/worker/move.h"
#include "mirror/worker/backoff.h"
#include "mirror/worker/undo.h"
#include "mirror/worker/vmguard.h"
#include "mirror/worker/vmpause.h"
#include "mirror/path/assembly/data_path.h"
#include "protocol/link/link.h"
#include "mirror/store/metafile.h"
#include "protocol/wire/coremsg.h"
#include "protocol/wire/wmsg.h"

#define WORKER_EVENTS 256  /* events waiting for the core; more: the process ends */
#define WORKER_TICK_MS 100 /* how often the core checks the time */
/*
 * The tick while both hosts are in sync: then only the lease can run out, which lasts seconds. With
 * fifty idle units the tick is the largest cost.
 */
#define WORKER_IDLE_TICK_MS 300
/* After this long without a tick the thread was blocked, and proofs of quorum may be unread. */
#define WORKER_BLOCKED_MS 1000
/* So many `explain` requests can wait for a worker that catches up after being blocked. */
#define WORKER_POSTPONED 32
/* The peer is given up if it takes longer than this for one operation of the guest. */
#define WORKER_PEER_MS 30000
/* Replaces WORKER_PEER_MS while the peer is resynchronised, since starting over is expensive. */
#define WORKER_PEER_SYNC_MS 120000
#define WORKER_SHOWN_MAX 8
#define WORKER_REPORT_MS 1000	      /* progress is published at most this often */
#define WORKER_VM_DOWN_AGAIN_MS 10000 /* the domain is not ended again sooner */
#define WORKER_PROMOTE_WAIT_MS 8000
/* This many agents can be connected at once. Further ones are turned away, and try again. */
#define WORKER_ASKERS 4
/* An agent that is connected this long without a request may be disconnected. */
#define WORKER_ASK_MS 5000

struct worker_paths {
	char sock[VT_PATH_MAX + 128], ask[VT_PATH_MAX + 128], pid[VT_PATH_MAX + 128],
	    error[VT_PATH_MAX + 128];
	char view[VT_PATH_MAX + 128], commits[VT_PATH_MAX + 128];
	char unit_log[VT_PATH_MAX + 128], data[VT_PATH_MAX + 8], meta[VT_PATH_MAX + 8];
};

/* The connection to the master. */
struct worker_master {
	int listen_fd, fd, dying_fd;
	struct ring_op accept_op, recv_op;
	bool receiving;
	uint8_t packet[WMSG_PACKET_MAX];
	struct wmsg_msg in, out; /* too large for the stack of a callback */
	/* The master has sent WMSG_ATTACH. Until then it may be waiting for the cluster. */
	bool attached;
	/* When the last message of an attached master arrived; 0: none has yet. */
	uint64_t heard_ns;
};

/*
 * This bit marks the id of an agent's request. The master's ids count from 1, and never reach it.
 */
#define WORKER_ASKED_HERE 0x80000000u

/* An agent that asks while vmtwind is away. */
struct worker_asker {
	struct worker *worker;
	int fd;	       /* -1: the slot is free */
	uint32_t turn; /* counts the connections that have used this slot */
	bool asked;    /* its request is here; else it is being received */
	uint64_t since_ns;
	struct ring_op recv_op;
	uint8_t packet[WMSG_PACKET_MAX];
};

struct worker_ask_socket {
	int listen_fd;
	struct ring_op accept_op;
	struct worker_asker asker[WORKER_ASKERS];
	struct wmsg_msg in;
};

/* The list of actions of the current step; the next event waits for its end. */
struct worker_actions {
	struct core_out out;
	unsigned at;
	bool waiting; /* for a persist or flush */
	uint64_t since_ns;
};

/* Mode async: how far the guest is ahead of the other host, from one second on. 0: not so far. */
struct worker_lag {
	uint32_t s;
	uint64_t bytes;
};

struct worker {
	struct vt_unitconf conf;
	const char *conf_dir;
	struct worker_paths paths;
	struct ring *ring;
	struct pool *pool;
	struct data_path *path;
	struct link *link;
	struct verify *verify; /* the last one, running or not; NULL: none */
	int64_t verify_s;      /* the time in its directory's name */
	uint8_t link_unit[16]; /* the unit id the link's key was made for */
	uint64_t link_pairing; /* the pairing for which the link's key was read */

	struct worker_master master;
	struct worker_ask_socket ask;
	struct {
		int listen_fd;
		struct ring_op accept_op;
	} views;
	struct wmsg_attach who; /* from the master's WMSG_ATTACH */
	bool opened;		/* attached once: core, mount and link are there */
	uint64_t started_ns;

	struct metafile meta;
	struct core_durable first; /* as read at the start */
	struct core_durable last;  /* as written last */
	uint64_t map_base;	   /* as the core wanted it last */
	struct changes *changes;   /* until the data path is open */
	/* The metadata has recorded this copy as incomplete since it began to lack something. */
	bool incomplete;
	/* The copy is being recorded as incomplete; then the process ends. */
	bool gives_up;
	struct ring_op write_op, sync_op;
	struct worker_disk disk;
	uint8_t slot_bytes[META_SLOT_SIZE];

	struct worker_undo undo;
	struct worker_backoff backoff;
	struct worker_vmguard vmguard;
	struct worker_vmpause vmpause;
	struct worker_figures figures;
	struct core_state core;
	struct worker_actions actions;
	struct core_event events[WORKER_EVENTS];
	unsigned event_head, event_count;
	bool stepping;
	uint64_t awake_ns; /* the last tick, or when it had caught up after being blocked */
	bool read_all;	   /* while it catches up: the last tick found nothing unread */

	/* control requests not answered yet, by the core's event type; 0: none */
	uint32_t promote_id, demote_id, stop_id, fail_id, force_id, move_id;
	/* `explain` requests that wait until the worker has caught up; 0: a free slot */
	uint32_t explain_ids[WORKER_POSTPONED];
	struct ring_timer tick;
	struct core_summary shown;
	struct wmsg_status reported; /* without the disk's keys */
	/* The data link's last warning; "" if there was none since it came up. */
	char link_note[256];
	long shown_values[WORKER_SHOWN_MAX];
	enum vt_mode shown_mode; /* the pair's */
	/* The last report had figures of something in progress, such as a resync. */
	bool shown_busy;
	uint64_t shown_ns;
	uint64_t limit_ns; /* when resync_max_mbps was read; 0: not in this resync */
	bool limit_unread; /* the file was wrong then, and that was logged */
	bool shown_valid;
	/* The state that has held since since_text, which is wall-clock time. */
	struct core_summary since_summary;
	char since_text[32];	 /* "": nothing seen yet */
	struct core_out dry_run; /* explain: what the core would answer to a force */
	const char *vmdown_path;
	uint64_t vm_down_ns; /* when that program was last started; 0: never */
	pid_t vm_down_pid;   /* its process; 0: none that is to be waited for */
	/* The agent that receives a moving VM, until it has detached itself. */
	pid_t receiver_pid;
	struct worker_hand_over hand_over;
	bool ending; /* the core has left; the ring is being stopped */
};

/* main.c */
/* Logs the error, leaves it in a file for the master to report, unmounts, and exits with 1. */
void worker_die(struct worker *w, const char *fmt, ...)
    __attribute__((format(printf, 2, 3), noreturn));
/*
 * Initialises the core, opens the link, mounts, and starts the tick. Call it at the master's first
 * attach. Ends the process on failure.
 */
void worker_open(struct worker *w);
/* Opens the store and mounts the unit's directory. Ends the process on failure. */
void worker_open_path(struct worker *w);

/* master.c */
/*
 * Returns a new listening Unix socket at path, replacing any old one. Ends the process on failure.
 */
int worker_listen(struct worker *w, const char *path);
/* Starts to accept the master's connections. A new one replaces the old one. */
void worker_master_listen(struct worker *w);
/* Sends w->master.out; a master that doesn't take it is dropped. */
void worker_master_send(struct worker *w);
/* Returns true if a master is connected. */
bool worker_master_there(const struct worker *w);
/* Returns true if a packet from the master waits in the socket. */
bool worker_master_unread(const struct worker *w);
/* Ends the connection to the master, if there is one, and reports the loss to the core. */
void worker_master_close(struct worker *w);

/* ask.c */
/* Starts to accept requests on the socket that agents use while vmtwind is away. */
void worker_ask_listen(struct worker *w);
/* Sends the reply in w->master.out to the master or the agent that made the request. */
void worker_send_reply(struct worker *w);

/* views.c */
/* Starts to accept connections from the servers of views. */
void worker_views_listen(struct worker *w);

/* drive.c */
/*
 * Queues a copy of e for the core, which gets it when the earlier actions are done; fills in time
 * and randomness. Does nothing before worker_open. Ends the process if the queue is full.
 */
void worker_event(struct worker *w, struct core_event *e);
/* Calls worker_event with an event that has only a type. */
void worker_event_type(struct worker *w, enum core_event_type type);
/* Notes that the awaited action is done, and continues with the next actions and events. */
void worker_action_done(struct worker *w);
/*
 * Returns true if the thread has been blocked, and has not caught up yet. Events then wait as they
 * do for a persist, until the proofs of quorum that arrived in time have been read.
 */
bool worker_is_behind(const struct worker *w);
/* Starts the worker's periodic timer. */
void worker_tick_start(struct worker *w);

/* events.c */
/* Opens the data link, whose reports become the core's events. Ends the process on failure. */
void worker_link_open(struct worker *w);
/* Returns the callbacks by which the data path reports to this worker. */
struct path_events worker_path_events(struct worker *w);

/* report.c */
/* Handles a control request. The reply carries id, and may be sent later. */
void worker_request(struct worker *w, uint32_t id, const struct vt_kv *request);
/*
 * Passes the request with this id to the core, whose CORE_ACTION_REPLY answers it. A waiting
 * request of the same kind is answered with -EBUSY.
 */
void worker_ask_core(struct worker *w, uint32_t id, struct core_event *request);
/*
 * Drops the waiting requests of a master that is gone: its successor numbers its requests from the
 * start.
 */
void worker_forget_master(struct worker *w);
/*
 * Begins the reply to request id, with the result rc. Returns its key-value list, which belongs to
 * w, for adding keys. worker_send_reply() sends it.
 */
struct vt_kv *worker_begin_reply(struct worker *w, uint32_t id, int rc);
/* Sends the reply to request id, with the result rc and a text, which may be NULL or "". */
void worker_reply(struct worker *w, uint32_t id, int rc, const char *text);
/*
 * Sends the core's result as the reply to the waiting request of this type, if there is one. A
 * successful CORE_EVENT_UNDO is not answered, but continued with CORE_EVENT_FORCE.
 */
void worker_reply_core(struct worker *w, enum core_event_type request, int rc,
		       enum core_reason reason);
/* Writes a line to the journal and to the unit's log. */
void worker_log(const struct worker *w, const char *text);
/*
 * Logs the reason's text with worker_log. For a promotion it also records what may have been lost.
 */
void worker_log_reason(struct worker *w, enum core_reason reason);
/* Writes the reason's text into out, with the names of the hosts and the unit filled in. */
void worker_reason_text(const struct worker *w, enum core_reason reason, char *out, size_t cap);
/* Returns the constant "primary" (also while demoting) or "secondary". */
const char *worker_role_name(const struct worker *w);
/* Returns true if writes are held, other than for the moment at the end of a resync. */
bool worker_is_frozen(const struct worker *w);
/* Sends the unit's status to the master if it has changed, or if a progress report is due. */
void worker_report(struct worker *w);
/*
 * Sends the last status again, with the disk's current keys. This is safe during a step, whose
 * state may not be durable yet.
 */
void worker_report_again(struct worker *w);
/*
 * Applies resync_max_mbps while this host is the source of a resync, and rereads it from the unit's
 * file at most every 5 s.
 */
void worker_resync_limit(struct worker *w, uint64_t now);

/* ahead.c: modes async and flush */
/* Sets the data path's mode, and its limits in bytes and time for the peer's lag. */
void worker_set_ahead(struct worker *w, enum vt_mode mode);
/*
 * Passes to the data path until when it may acknowledge writes ahead of the peer. Call it after
 * each decision.
 */
void worker_trust_ahead(struct worker *w);
/* Returns true if an operation was acknowledged to the guest that the peer has not confirmed. */
bool worker_is_ahead(const struct worker *w);
/* Sets *out to how far the peer is behind; zero on a secondary, or if less than a second. */
void worker_lag(const struct worker *w, struct worker_lag *out);
/*
 * Writes a note for `status` into out: what may be missing here after a failover, or why the mode
 * `used` is stricter than that in the unit's file. Writes "" if neither applies.
 */
void worker_describe_mode(const struct worker *w, enum vt_mode used, char *out, size_t cap);
/* Writes into out whether any writes are lost, for the log when this host is promoted alone. */
void worker_describe_loss(const struct worker *w, char *out, size_t cap);
/*
 * Writes a line for `explain` into out: how far the peer is behind, or what a failover would cost
 * or has cost. Writes "" if none of that applies.
 */
void worker_describe_lag(const struct worker *w, char *out, size_t cap);

/* vmdown.c */
/*
 * Returns how many milliseconds libvirt is given before QEMU gets a signal. This fits, with time to
 * spare, into the part of the lease that a host keeps for it (vt_timing_own_ms).
 */
unsigned worker_libvirt_ms(const struct worker *w);
/*
 * Starts the process that ends the unit's domain (S6), and does not wait. Does nothing within
 * WORKER_VM_DOWN_AGAIN_MS of the last start, unless the guest is paused.
 */
void worker_vm_down(struct worker *w);
/* Collects the process that ended the domain, once it is over. */
void worker_vm_down_reap(struct worker *w);

/* explain.c */
/*
 * Tries a force on a copy of the core. Returns the rc of its reply, with the reason in *why, or 0
 * if the core would proceed and answer later.
 */
int worker_dry_run_force(struct worker *w, uint64_t now, enum core_reason *why);
/*
 * Returns true if a fork is recorded, or the copies were found diverged, unrelated or rolled back.
 */
bool worker_knows_fork(const struct worker *w);
/*
 * Sends the reply to the `explain` request with this id. A worker that is behind postpones it,
 * because its core may still be green although the lease has ended.
 */
void worker_answer_explain(struct worker *w, uint32_t id);
/*
 * Sends the postponed replies to `explain`. Call it on each timer tick once the worker has caught
 * up, after the core's tick. Call it also if that tick was left out because the core waits for a
 * persist, so that a disk that hangs can still be explained.
 */
void worker_answer_postponed(struct worker *w);

#endif
