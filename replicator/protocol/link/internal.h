/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Private declarations of the data link. link.c has the interface, and reports up and down. conn.c
 * runs one connection: TLS, frames and timeouts. connect.c listens, connects and exchanges hellos.
 * move.c moves the link to a better ring. outbox.c queues frames for the connection. gauge.c
 * measures the network's speed, and compression.c decides when to compress. pace.c slows a bulk
 * transfer, and neighbours.c detects the units that gain by that.
 *
 * A connection that fails becomes CONN_DEAD at once, wherever that is noticed. The idle hook frees
 * it when its operations have ended, and also calls `down`. So callbacks may do anything to the
 * link, except close it.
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
#include "protocol/link/pace.h"
#include "protocol/wire/hello.h"

#define LINK_RETRY_NS (200 * VT_NS_PER_MS)	/* between attempts to connect */
#define LINK_RELISTEN_NS (2000 * VT_NS_PER_MS)	/* between attempts to bind an address */
#define LINK_CONNECT_NS (1000 * VT_NS_PER_MS)	/* for TCP's handshake, then the next ring's turn */
#define LINK_HANDSHAKE_NS (5000 * VT_NS_PER_MS) /* for TLS and hello */
#define LINK_RING_PROBE_NS (5000 * VT_NS_PER_MS) /* between attempts to reach a better ring */
/* A better ring must have worked for so long before the link moves there. */
#define LINK_GOOD_NS (10000 * VT_NS_PER_MS)
/* That time doubles whenever the link breaks within LINK_KEPT_NS of a move, up to this limit. */
#define LINK_GOOD_MAX_NS (600000 * VT_NS_PER_MS)
#define LINK_KEPT_NS (120000 * VT_NS_PER_MS)
#define LINK_HALF_OPEN_MAX 8		    /* accepted and not up; more: the oldest is dropped */
#define LINK_IOV 8			    /* chunks of one send */
#define LINK_SENDS 4			    /* tries to send before the ring does the rest */
#define LINK_CLOSE_NS (2000 * VT_NS_PER_MS) /* for operations to end in link_close */
#define LINK_TEXT 320

/* Kinds of notes, each rate-limited by itself. */
enum link_kind {
	LINK_NOTE_KEY,
	LINK_NOTE_UNIT,
	LINK_NOTE_VERSION,
	LINK_NOTE_PAIRING,
	LINK_NOTE_ALIEN,
	LINK_NOTE_UNREACHABLE,
	LINK_NOTE_LARGE,
	LINK_NOTE_LOCAL,
	LINK_NOTE_KINDS
};

struct link_conn;

/* An operation of a connection. */
struct link_op {
	struct ring_op op; /* first */
	struct link_conn *conn;
	bool busy;
};

enum link_conn_state { CONN_CONNECTING, CONN_TLS, CONN_HELLO, CONN_SPARE, CONN_UP, CONN_DEAD };

struct link_conn {
	struct ring_timer timer; /* first; deadline of the handshake, then pings and silence */
	struct link *link;
	struct link_conn *next;
	enum link_conn_state state;
	int fd, ring;
	uint64_t serial; /* order in which connections were made */
	char who[INET6_ADDRSTRLEN + 1];
	struct sockaddr_storage addr; /* to connect to */
	struct link_op connect, recv, send;
	struct tls_session tls;
	struct msghdr msg;
	struct iovec iov[LINK_IOV];
	uint64_t heard_ns, ping_ns; /* last bytes from the peer; next ping is due */
	/* the frame that is coming in */
	uint8_t header[FRAME_HEADER_SIZE];
	size_t header_got, got;
	struct frame_header h;
	uint8_t *dest; /* small or payload's data; NULL: not chosen yet */
	struct pool_buf *payload;
	uint8_t *packed; /* FRAME_PAYLOAD_MAX bytes, from the first packed payload on */
	struct compression compression;
	uint64_t gauged_ns;
	struct link_pace pace;
	uint8_t small[HELLO_MAX];
	bool starved; /* no buffer: nothing is received until the pool has one */
	bool refused; /* the reason for refusing it has been logged */
	/* moving (move.c) */
	bool spare;   /* made to take over from the connection in use */
	bool held;    /* only pings are read: the old connection's frames come first */
	bool stopped; /* a frame waits for that, and nothing is received */
	bool sent_last, got_last;
	uint64_t since_ns; /* when it became the spare connection */
};

struct link_listener {
	struct ring_timer retry; /* first */
	struct ring_op op;
	struct link *link;
	struct link_listener *next;
	int fd, ring; /* fd -1: closed, and freed when its operation has ended */
	char at[WMSG_ADDR_MAX];
	bool busy;
	struct sockaddr_storage from;
	socklen_t from_len;
};

struct link_outbox {
	struct ring_thread thread;
	/*
	 * The frame that the thread compresses. The thread also owns the packer's compressing side.
	 */
	struct link_queued_frame *packing;
	bool dropped;				/* the link that it was meant for has gone down */
	struct link_queued_frame *first, *last; /* the frames that wait behind it */
	size_t bytes;				/* the size of the waiting frames */
};

struct link {
	struct ring_timer retry; /* first; connector: next attempt */
	struct ring *ring;
	struct pool *pool;
	struct link_config config;
	struct link_events events;
	char unit[VT_UNIT_NAME_MAX + 1];
	struct tls_creds creds;
	struct packer packer;
	struct link_outbox outbox;
	struct neighbours neighbours;
	bool enabled, closing;
	uint64_t pairing, self, peer;
	uint64_t too_old; /* the incarnation of a peer that lacks an ability; 0: none */
	uint64_t enabled_ns, serial;
	unsigned try_ring;	 /* connector: the ring whose turn it is */
	struct link_conn *conns; /* newest first, dead ones too */
	struct link_conn *up;
	/*
	 * spare will take over from `up`. leaving was replaced, and may not be read to its end yet.
	 */
	struct link_conn *spare, *leaving;
	struct ring_timer ring_probe;
	unsigned better_try;
	uint64_t ring_probe_ns, good_ns, good_first_ns;
	uint64_t moved_ns; /* when the link last moved; 0: not since it came up */
	uint8_t avoided;   /* a bit for each ring */
	unsigned bad_ring; /* the ring whose network failed last */
	uint64_t bad_ns;   /* when; 0: never */
	bool down_pending; /* `up` was called and the connection is gone */
	char down_text[LINK_TEXT];
	bool woken; /* the pool has buffers again */
	uint64_t noted_ns[LINK_NOTE_KINDS];
	struct link_listener *listeners;
	struct ring_timer relisten; /* an address could not be bound */
};

/* link.c */

/* Passes a message to the owner's `note` callback, unless one of this kind was passed recently. */
void link_notice(struct link *link, enum link_kind kind, enum vt_level level, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
/* Calls the owner's `down` callback if that is pending. */
void link_deliver_down(struct link *link);
/* Lets starved connections resume. The pool calls it when it has buffers again; ctx is the link. */
void link_pool_wake(void *ctx);

/* conn.c */

/*
 * Adds a connection for the socket fd to the link; `who` is the peer's address as text. Takes
 * ownership of fd, also on failure. Returns the connection, or NULL if memory runs out.
 */
struct link_conn *link_conn_new(struct link *link, int fd, int ring, const char *who);
/* Starts the TLS handshake and its deadline on a connected socket. */
void link_conn_start_tls(struct link_conn *c);
/*
 * Marks the connection dead and shuts its socket down; it is freed later. If it carried frames, the
 * link goes down with the formatted text as the reason.
 */
void link_conn_fail(struct link_conn *c, const char *fmt, ...)
    __attribute__((format(printf, 2, 3)));
/* Processes the received bytes, as handshake or frames, and receives more unless it must wait. */
void link_conn_pump(struct link_conn *c);
/* Sends what is queued: at once as far as the socket takes it, and the rest by the io_uring. */
void link_conn_flush(struct link_conn *c);
/* Encrypts and queues a frame, and sets h->checksum. Parts of a large payload are sent at once. */
void link_conn_send(struct link_conn *c, struct frame_header *h, const void *payload);
/* Sets the connection's state, and starts its pings and its timeout for silence. */
void link_conn_watch(struct link_conn *c, enum link_conn_state state);
/* Frees a dead connection and returns true, or returns false while an operation is in flight. */
bool link_conn_reap(struct link_conn *c);

/* gauge.c */

/*
 * Samples TCP's statistics if that is due, and adapts the codec and the pace. Call it after
 * sending `sent` bytes, or with 0 after receiving.
 */
void link_gauge(struct link_conn *c, size_t sent, uint64_t now_ns);

/* outbox.c */

/* Queues a frame in order, compressing it if that pays. The link must be up. */
void link_outbox_put(struct link *link, struct frame_header h, const void *payload);
/* Returns the bytes of the frames that are being compressed or wait behind those. */
size_t link_outbox_bytes(const struct link_outbox *box);
/* Discards the waiting frames, and the result of a compression in progress. */
void link_outbox_drop(struct link_outbox *box);

/* connect.c */
/*
 * Opens a listening socket on each own address that has none yet. If patient is true, waits for a
 * port that a killed worker had. Opens all that it can, and returns 0, or the first negative errno
 * with a message in fail.
 */
int link_listen(struct link *link, bool patient, struct vt_fail *fail);
/* Closes the sockets whose address is no longer ours, opens the new ones. */
void link_listen_follow(struct link *link);
/* Retries link_listen_follow(); the callback of the timer link->relisten. */
void link_relisten(struct ring_timer *timer);
/* Closes all listening sockets, and stops retrying. */
void link_listen_stop(struct link *link);
/* Frees the closed listeners whose operations have ended. Returns true if no listener is left. */
bool link_listen_reap(struct link *link);
/* Connects on the next ring whose address is known; the callback of the timer link->retry. */
void link_try(struct ring_timer *timer);
/*
 * Converts a numeric address and a port to a socket address. Names are refused, because they would
 * mean waiting for a name server. Returns the length of *out, or -EINVAL.
 */
int link_parse_addr(const char *text, uint16_t port, struct sockaddr_storage *out);
/* Returns true if text is a numeric IPv4 or IPv6 address. */
bool link_is_address(const char *text);
/*
 * Starts to connect to the peer on that ring. If spare is true, the connection is meant to take
 * over from the one in use.
 */
void link_connect(struct link *link, int ring, bool spare);
/*
 * Returns true if a client's TLS identity is this unit's; otherwise reports the refusal. ctx is the
 * connection.
 */
bool link_identity_ok(void *ctx, const char *identity);
/* Writes the link's TLS identity, "NAME/ID" of the unit, to out. */
void link_identity(const struct link *link, char out[TLS_IDENTITY_MAX]);
/* Queues this end's FRAME_HELLO. Returns 0, or a negative errno. */
int link_send_hello(struct link_conn *c);
/*
 * Checks the peer's FRAME_HELLO, and makes the connection the active or the spare one, or fails it.
 */
void link_on_hello(struct link_conn *c);
/* Reports the likely cause of a failed TLS handshake through link_notice(). */
void link_handshake_failed(struct link_conn *c);

/* move.c */

/*
 * Starts a spare connection if there is a better ring; the callback of the timer link->ring_probe.
 */
void link_probe_better_ring(struct ring_timer *timer);
/* Makes c the link's spare connection after its hello, or fails it if it cannot take over. */
void link_spare_made(struct link_conn *c);
/* Lets the connector's spare connection take over once it has worked for long enough. */
void link_spare_tick(struct link_conn *c, uint64_t now);
/* Handles the peer's FRAME_LAST on the old connection: reading continues on the new one. */
void link_on_last(struct link_conn *c);
/*
 * Notes that the link went down. If that was soon after a move, the wait before the next move
 * doubles; otherwise it is reset.
 */
void link_move_lost(struct link *link);
/* Records that the network of the connection's ring has failed, and not the peer. */
void link_blame_ring(const struct link_conn *c);
/* Returns the lowest ring that is not to be avoided, or ring 0 if all are. */
unsigned link_best_ring(const struct link *link);
/*
 * Chooses the ring that is tried first: the best one, or for a while after a ring has failed, the
 * one after that. The link returns to the best ring by moving.
 */
void link_begin_with(struct link *link);

#endif
