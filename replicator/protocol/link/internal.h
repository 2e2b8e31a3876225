/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Private to the link: link.c (the interface, up and down), conn.c (one connection: TLS, frames,
 * time), connect.c (making connections: listen, connect, hello), move.c (to a better ring),
 * outbox.c (frames before the connection has them), gauge.c (how fast the network is), squeeze.c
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
#include "protocol/link/squeeze.h"
#include "protocol/link/policy.h"
#include "protocol/link/tls.h"
#include "protocol/link/window.h"
#include "protocol/wire/hello.h"

#define VL_RETRY_NS (200 * VT_NS_PER_MS)      /* between attempts to connect */
#define VL_RELISTEN_NS (2000 * VT_NS_PER_MS)  /* between attempts to bind an address */
#define VL_CONNECT_NS (1000 * VT_NS_PER_MS)   /* for TCP's handshake, then the next ring's turn */
#define VL_HANDSHAKE_NS (5000 * VT_NS_PER_MS) /* for TLS and hello */
#define VL_LOOK_NS (5000 * VT_NS_PER_MS)      /* between attempts to reach a better ring */
#define VL_GOOD_NS (10000 * VT_NS_PER_MS) /* it has worked so long before the link moves there */
/* twice as long each time that it broke within VL_KEPT_NS, at most this */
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
	struct squeeze squeeze;
	uint64_t gauged_ns;
	struct window_limit window;
	uint8_t small[VH_MAX];
	bool starved; /* no buffer: nothing is received until the pool has one */
	bool refused; /* why it is refused was told already */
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
	uint64_t since_ns; /* spare since */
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
	struct vl_parcel *packing;	/* the thread has it, and the packer's side that shrinks */
	bool dropped;			/* the link that it was meant for has gone down */
	struct vl_parcel *first, *last; /* behind it */
	size_t bytes;			/* of these */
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
	/* to take over from `up`; taken over from, and perhaps not read to its end */
	struct vl_conn *spare, *leaving;
	struct vr_timer look;
	unsigned better_try;
	uint64_t look_ns, good_ns, good_first_ns;
	uint64_t moved_ns; /* 0: not since it came up */
	uint8_t avoided;   /* a bit for each ring */
	unsigned bad_ring; /* whose network failed last */
	uint64_t bad_ns;   /* when; 0: never */
	bool down_pending; /* `up` was called and the connection is gone */
	char down_text[VL_TEXT];
	bool woken; /* the pool has buffers again */
	uint64_t noted_ns[VL_NOTE_KINDS];
	struct vl_listener *listeners;
	struct vr_timer relisten; /* an address could not be bound */
};

/* link.c */
void vl_note(struct vl_link *link, enum vl_kind kind, enum vt_level level, const char *fmt, ...)
    __attribute__((format(printf, 4, 5)));
void vl_deliver_down(struct vl_link *link);
void vl_pool_wake(void *ctx);

/* conn.c */
struct vl_conn *vl_conn_new(struct vl_link *link, int fd, int ring, const char *who);
void vl_conn_start_tls(struct vl_conn *c);
void vl_conn_fail(struct vl_conn *c, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void vl_conn_pump(struct vl_conn *c);
void vl_conn_flush(struct vl_conn *c);
void vl_conn_send(struct vl_conn *c, struct vf_header *h, const void *payload);
/* from now on with pings, and a limit to silence */
void vl_conn_watch(struct vl_conn *c, enum vl_conn_state state);
/* True if nothing of it is in flight any more; it is freed then. */
bool vl_conn_reap(struct vl_conn *c);

/* gauge.c: after so many bytes were sent, or an answer has come. It asks TCP now and then. */
void vl_gauge(struct vl_conn *c, size_t sent, uint64_t now_ns);

/* outbox.c */
void vl_outbox_put(struct vl_link *link, struct vf_header h, const void *payload); /* it is up */
size_t vl_outbox_bytes(const struct vl_outbox *box);
void vl_outbox_drop(struct vl_outbox *box);

/* connect.c */
/* Opens what is not open yet. patient: waits for a port that a killed worker had. All that can be
 * opened is; the first error. */
int vl_listen(struct vl_link *link, bool patient, struct vt_fail *fail);
/* Closes the sockets whose address is no longer ours, opens the new ones. */
void vl_listen_follow(struct vl_link *link);
void vl_relisten(struct vr_timer *timer);
void vl_listen_stop(struct vl_link *link);
bool vl_listen_reap(struct vl_link *link); /* true: none is left */
void vl_try(struct vr_timer *timer);
/* Numbers only: names would mean waiting for a name server. Length, or -EINVAL. */
int vl_parse_addr(const char *text, uint16_t port, struct sockaddr_storage *out);
bool vl_is_address(const char *text);
void vl_connect(struct vl_link *link, int ring, bool spare);
bool vl_identity_ok(void *ctx, const char *identity);
void vl_identity(const struct vl_link *link, char out[TL_IDENTITY_MAX]);
int vl_say_hello(struct vl_conn *c);
void vl_on_hello(struct vl_conn *c);
void vl_handshake_failed(struct vl_conn *c);

/* move.c */
void vl_move_look(struct vr_timer *timer);
void vl_spare_made(struct vl_conn *c);
void vl_spare_tick(struct vl_conn *c, uint64_t now);
void vl_on_last(struct vl_conn *c);
void vl_move_lost(struct vl_link *link);     /* the link went down */
void vl_blame_ring(const struct vl_conn *c); /* its network has failed, not the peer */
/* Which ring is tried first: the lowest, but for a while after it has failed the next one. The link
 * comes back to it by moving. */
/* Returns the ring that is to be tried first. */
unsigned vl_best_ring(const struct vl_link *link);
void vl_begin_with(struct vl_link *link);

#endif
