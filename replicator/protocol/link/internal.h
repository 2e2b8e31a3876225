/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Private to the link: link.c (the interface, up and down), conn.c (one connection: TLS, frames,
 * time), connect.c (making connections: listen, connect, hello), move.c (to a better ring),
 * outbox.c (frames before the connection has them), gauge.c (how fast the network is), compression.c
 * (when to compress), window.c (how much may be on its way), neighbours.c (for whom).
 *
 * A connection that fails turns CONN_DEAD at once, wherever that is noticed, and is freed by the
 * idle hook when its operations have ended; `down` is called from there too. So callbacks may do
 * what they like to the link, but close it.
 */
#ifndef VMTWIN_PROTOCOL_LINK_INTERNAL_H
#define VMTWIN_PROTOCOL_LINK_INTERNAL_H

#include "protocol/link/link.h"

#include <netinet/in.h>
#include <stdio.h>
#include <sys/socket.h>

#include "protocol/system/pool.h"
#include "protocol/system/thread.h"
#include "protocol/link/neighbours.h"
#include "protocol/link/compression.h"
#include "protocol/link/policy.h"
#include "protocol/link/tls.h"
#include "protocol/link/window.h"
#include "protocol/wire/hello.h"

#define VL_RETRY_NS (200 * VT_NS_PER_MS)       /* between attempts to connect */
#define VL_RELISTEN_NS (2000 * VT_NS_PER_MS)   /* between attempts to bind an address */
#define VL_CONNECT_NS (1000 * VT_NS_PER_MS)    /* for TCP's handshake, then the next ring's turn */
#define VL_HANDSHAKE_NS (5000 * VT_NS_PER_MS)  /* for TLS and hello */
#define VL_RING_PROBE_NS (5000 * VT_NS_PER_MS) /* between attempts to reach a better ring */
/* A better ring must have worked for so long before the link moves there. */
#define VL_GOOD_NS (10000 * VT_NS_PER_MS)
/* That time doubles whenever the link breaks within VL_KEPT_NS of a move, up to this limit. */
#define VL_GOOD_MAX_NS (600000 * VT_NS_PER_MS)
#define VL_KEPT_NS (120000 * VT_NS_PER_MS)
#define VL_HALF_OPEN_MAX 8		  /* accepted and not up; more: the oldest is dropped */
#define VL_IOV 8			  /* chunks of one send */
#define VL_SENDS 4			  /* tries to send before the ring does the rest */
#define VL_CLOSE_NS (2000 * VT_NS_PER_MS) /* for operations to end in vl_close */
#define VL_TEXT 320

/* Kinds of notes, each rate-limited by itself. */
enum vl_kind {
	VL_NOTE_KEY,
	VL_NOTE_UNIT,
	VL_NOTE_VERSION,
	VL_NOTE_PAIRING,
	VL_NOTE_ALIEN,
	VL_NOTE_UNREACHABLE,
	VL_NOTE_LARGE,
	VL_NOTE_LOCAL,
	VL_NOTE_KINDS
};

struct vl_conn;

/* An operation of a connection. */
struct vl_op {
	struct vr_op op; /* first */
	struct vl_conn *conn;
	bool busy;
};

enum vl_conn_state { CONN_CONNECTING, CONN_TLS, CONN_HELLO, CONN_SPARE, CONN_UP, CONN_DEAD };

struct vl_conn {
	struct vr_timer timer; /* first; deadline of the handshake, then pings and silence */
	struct vl_link *link;
	struct vl_conn *next;
	enum vl_conn_state state;
	int fd, ring;
	uint64_t serial; /* order in which connections were made */
	char who[INET6_ADDRSTRLEN + 1];
	struct sockaddr_storage addr; /* to connect to */
	struct vl_op connect, recv, send;
	struct tl_session tls;
	struct msghdr msg;
	struct iovec iov[VL_IOV];
	uint64_t heard_ns, ping_ns; /* last bytes from the peer; next ping is due */
	/* the frame that is coming in */
	uint8_t header[VF_HEADER_SIZE];
	size_t header_got, got;
	struct vf_header h;
	uint8_t *dest; /* small or payload's data; NULL: not chosen yet */
	struct vp_buf *payload;
	uint8_t *packed; /* VF_PAYLOAD_MAX bytes, from the first packed payload on */
	struct compression compression;
	uint64_t gauged_ns;
	struct window_limit window;
	uint8_t small[VH_MAX];
	bool starved; /* no buffer: nothing is received until the pool has one */
	bool refused; /* the reason for refusing it has been logged */
	/* moving (move.c) */
	bool peer_moves;    /* its hello said VF_CAN_MOVE */
	bool peer_promises; /* and VF_PROMISES */
	bool peer_compares; /* and VF_COMPARES */
	bool peer_logs;	    /* and VF_LOGS */
	bool peer_heals;    /* and VF_HEALS */
	bool peer_hands_over, peer_unpacks;
	bool sealed;  /* both said VF_SEALED */
	bool spare;   /* made to take over */
	bool held;    /* only pings are read: the old connection's frames come first */
	bool stopped; /* a frame waits for that, and nothing is received */
	bool sent_last, got_last;
	uint64_t since_ns; /* when it became the spare connection */
};

struct vl_listener {
	struct vr_timer retry; /* first */
	struct vr_op op;
	struct vl_link *link;
	struct vl_listener *next;
	int fd, ring; /* fd -1: closed, and freed when its operation has ended */
	char at[VW_ADDR_MAX];
	bool busy;
	struct sockaddr_storage from;
	socklen_t from_len;
};

struct vl_outbox {
	struct vr_thread thread;
	/*
	 * The frame that the thread compresses. The thread also owns the packer's compressing side.
	 */
	struct vl_queued_frame *packing;
	bool dropped;			      /* the link that it was meant for has gone down */
	struct vl_queued_frame *first, *last; /* the frames that wait behind it */
	size_t bytes;			      /* the size of the waiting frames */
};

struct vl_link {
	struct vr_timer retry; /* first; connector: next attempt */
	struct vr_ring *ring;
	struct vp_pool *pool;
	struct vl_config config;
	struct vl_events events;
	char unit[VT_UNIT_NAME_MAX + 1];
	struct tl_creds creds;
	struct packer packer;
	struct vl_outbox outbox;
	struct neighbours neighbours;
	bool enabled, closing;
	uint8_t abilities; /* flags of our hello */
	uint64_t pairing, self, peer;
	uint64_t enabled_ns, serial;
	unsigned try_ring;     /* connector: the ring whose turn it is */
	struct vl_conn *conns; /* newest first, dead ones too */
	struct vl_conn *up;
	/*
	 * spare will take over from `up`. leaving was replaced, and may not be read to its end yet.
	 */
	struct vl_conn *spare, *leaving;
	struct vr_timer ring_probe;
	unsigned better_try;
	uint64_t ring_probe_ns, good_ns, good_first_ns;
	uint64_t moved_ns; /* 0: not since it came up */
	uint8_t avoided;   /* a bit for each ring */
	unsigned bad_ring; /* the ring whose network failed last */
	uint64_t bad_ns;   /* when; 0: never */
	bool down_pending; /* `up` was called and the connection is gone */
	char down_text[VL_TEXT];
	bool woken; /* the pool has buffers again */
	uint64_t noted_ns[VL_NOTE_KINDS];
	struct vl_listener *listeners;
	struct vr_timer relisten; /* an address could not be bound */
};

/* link.c */

/* Passes a message to the owner's `note` callback, unless one of this kind was passed recently. */
void vl_note(struct vl_link *link, enum vl_kind kind, enum vt_level level, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/* Calls the owner's `down` callback if that is pending. */
void vl_deliver_down(struct vl_link *link);
/* Lets starved connections resume. The pool calls it when it has buffers again; ctx is the link. */
void vl_pool_wake(void *ctx);

/* conn.c */

/*
 * Adds a connection for the socket fd to the link; `who` is the peer's address as text. Takes
 * ownership of fd, also on failure. Returns the connection, or NULL if memory runs out.
 */
struct vl_conn *vl_conn_new(struct vl_link *link, int fd, int ring, const char *who);
/* Starts the TLS handshake and its deadline on a connected socket. */
void vl_conn_start_tls(struct vl_conn *c);
/*
 * Marks the connection dead and shuts its socket down; it is freed later. If it carried frames, the
 * link goes down with the formatted text as the reason.
 */
void vl_conn_fail(struct vl_conn *c, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Processes the received bytes, as handshake or frames, and receives more unless it must wait. */
void vl_conn_pump(struct vl_conn *c);
/* Sends what is queued: at once as far as the socket takes it, and the rest by the io_uring. */
void vl_conn_flush(struct vl_conn *c);
/* Encrypts and queues a frame, and sets h->checksum. Parts of a large payload are sent at once. */
void vl_conn_send(struct vl_conn *c, struct vf_header *h, const void *payload);
/* Sets the connection's state, and starts its pings and its timeout for silence. */
void vl_conn_watch(struct vl_conn *c, enum vl_conn_state state);
/* Frees a dead connection and returns true, or returns false while an operation is in flight. */
bool vl_conn_reap(struct vl_conn *c);

/* gauge.c */

/*
 * Samples TCP's statistics if that is due, and adapts the codec and the window. Call it after
 * sending `sent` bytes, or with 0 after receiving.
 */
void vl_gauge(struct vl_conn *c, size_t sent, uint64_t now_ns);

/* outbox.c */

/* Queues a frame in order, compressing it if that pays. The link must be up. */
void vl_outbox_put(struct vl_link *link, struct vf_header h, const void *payload);
/* Returns the bytes of the frames that are being compressed or wait behind those. */
size_t vl_outbox_bytes(const struct vl_outbox *box);
/* Discards the waiting frames, and the result of a compression in progress. */
void vl_outbox_drop(struct vl_outbox *box);

/* connect.c */
/*
 * Opens a listening socket on each own address that has none yet. If patient is true, waits for a
 * port that a killed worker had. Opens all that it can, and returns 0, or the first negative errno
 * with a message in fail.
 */
int vl_listen(struct vl_link *link, bool patient, struct vt_fail *fail);
/* Closes the sockets whose address is no longer ours, opens the new ones. */
void vl_listen_follow(struct vl_link *link);
/* Retries vl_listen_follow(); the callback of the timer link->relisten. */
void vl_relisten(struct vr_timer *timer);
/* Closes all listening sockets, and stops retrying. */
void vl_listen_stop(struct vl_link *link);
/* Frees the closed listeners whose operations have ended. Returns true if no listener is left. */
bool vl_listen_reap(struct vl_link *link);
/* Connects on the next ring whose address is known; the callback of the timer link->retry. */
void vl_try(struct vr_timer *timer);
/*
 * Converts a numeric address and a port to a socket address. Names are refused, because they would
 * mean waiting for a name server. Returns the length of *out, or -EINVAL.
 */
int vl_parse_addr(const char *text, uint16_t port, struct sockaddr_storage *out);
/* Returns true if text is a numeric IPv4 or IPv6 address. */
bool vl_is_address(const char *text);
/*
 * Starts to connect to the peer on that ring. If spare is true, the connection is meant to take
 * over from the one in use.
 */
void vl_connect(struct vl_link *link, int ring, bool spare);
/*
 * Returns true if a client's TLS identity is this unit's; otherwise reports the refusal. ctx is the
 * connection.
 */
bool vl_identity_ok(void *ctx, const char *identity);
/* Writes the link's TLS identity, "NAME/ID" of the unit, to out. */
void vl_identity(const struct vl_link *link, char out[TL_IDENTITY_MAX]);
/* Queues this end's VF_HELLO. Returns 0, or a negative errno. */
int vl_send_hello(struct vl_conn *c);
/* Checks the peer's VF_HELLO, and makes the connection the active or the spare one, or fails it. */
void vl_on_hello(struct vl_conn *c);
/* Reports the likely cause of a failed TLS handshake through vl_note(). */
void vl_handshake_failed(struct vl_conn *c);

/* move.c */

/* Starts a spare connection if there is a better ring; the callback of the timer link->look. */
void vl_probe_better_ring(struct vr_timer *timer);
/* Makes c the link's spare connection after its hello, or fails it if it cannot take over. */
void vl_spare_made(struct vl_conn *c);
/* Lets the connector's spare connection take over once it has worked for long enough. */
void vl_spare_tick(struct vl_conn *c, uint64_t now);
/* Handles the peer's VF_LAST on the old connection: reading continues on the new one. */
void vl_on_last(struct vl_conn *c);
/*
 * Notes that the link went down. If that was soon after a move, the wait before the next move
 * doubles; otherwise it is reset.
 */
void vl_move_lost(struct vl_link *link);
/* Records that the network of the connection's ring has failed, and not the peer. */
void vl_blame_ring(const struct vl_conn *c);
/* Returns the lowest ring that is not to be avoided, or ring 0 if all are. */
unsigned vl_best_ring(const struct vl_link *link);
/*
 * Chooses the ring that is tried first: the best one, or for a while after a ring has failed, the
 * one after that. The link returns to the best ring by moving.
 */
void vl_begin_with(struct vl_link *link);

#endif
