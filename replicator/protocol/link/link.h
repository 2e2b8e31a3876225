/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The data link to the peer's worker: TCP with TLS 1.3 and a pre-shared key. GnuTLS works on memory
 * buffers, and the io_uring does the socket I/O. One side listens and the other connects; the owner
 * says which (the lower node id connects). The addresses of all of corosync's rings are tried in
 * turn, starting with the best: the lowest ring that is not to be avoided. A link moves to a better
 * ring once that has worked for a while. The link decides nothing: it reports up and down, and
 * delivers frames.
 */
#ifndef VMTWIN_PROTOCOL_LINK_LINK_H
#define VMTWIN_PROTOCOL_LINK_LINK_H

#include "base/log.h"
#include "protocol/system/ring.h"
#include "protocol/wire/frame.h"
#include "protocol/wire/wmsg.h"

struct link;

/* A buffer from the shared pool (system/pool.h) that carries a payload; page-aligned data. */
struct pool_buf;

struct link_config {
	const char *unit;    /* for messages and the handshake */
	uint8_t unit_id[16]; /* the unit's uuid; a peer with another one is refused */
	uint8_t key[32];     /* pre-shared key; see link_derive_key */
	uint16_t port, peer_port;
	uint8_t rings;
	/*
	 * Numeric addresses, by ring. "" and host names are ignored: their address is not known yet
	 * (link_set_addresses).
	 */
	char self_addr[WMSG_RINGS][WMSG_ADDR_MAX]; /* listened on */
	char peer_addr[WMSG_RINGS][WMSG_ADDR_MAX]; /* tried in order */
	bool connector;				   /* true: we connect; false: we listen */
	/* silence after which the link is down; pings go at a fifth of it */
	uint32_t timeout_ms;
	bool packs; /* see link_set_packing */
	/*
	 * A file shared by this host's links, so that bulk transfers yield to commits. The string
	 * is not copied. May be NULL.
	 */
	const char *commits_file;
};

struct link_events {
	void *ctx;
	/* Called when the handshake is done: both ends are in this pairing. */
	void (*up)(void *ctx);
	/* Called once for each `up` when the link is lost, from ring_run only. text says why. */
	void (*down)(void *ctx, const char *text);
	/*
	 * Called when the link has moved to another ring without a break (link_ring). May be NULL.
	 */
	void (*moved)(void *ctx);
	/*
	 * Called with each verified frame. The callee owns payload (NULL if the length is 0), and
	 * returns it to the pool.
	 */
	void (*frame)(void *ctx, const struct frame_header *h, struct pool_buf *payload);
	/*
	 * Called, rate-limited, with a message for the log: refused peer, wrong key, port in use.
	 */
	void (*note)(void *ctx, enum vt_level level, const char *text);
};

struct pool;

/*
 * Creates a disabled link in *link, copying config and events; link_close() frees it. A listener
 * binds its sockets at once. Returns 0, or a negative errno with a message in fail: -EADDRINUSE if
 * a port is still taken after 2 s (the kernel frees that of a killed worker a moment late).
 */
int link_open(struct link **link, struct ring *ring, struct pool *pool,
	      const struct link_config *config, const struct link_events *events,
	      struct vt_fail *fail);
/*
 * Sets the unit's id and key for future connections. The link must be disabled. Returns 0 or
 * -ENOMEM.
 */
int link_set_unit(struct link *link, const uint8_t unit_id[16], const uint8_t key[32]);
/*
 * Sets new addresses for both ends. A working connection is kept. A listener rebinds its sockets,
 * and retries those that cannot be bound yet.
 */
void link_set_addresses(struct link *link, const struct wmsg_addresses *at);
/* Sets the rings that are used only while no other one works, a bit for each. */
void link_avoid(struct link *link, uint8_t rings);
/* Sets the peer's addresses, one for each of `rings`, and its port for future connections. */
void link_set_peer(struct link *link, uint8_t rings, char addr[][WMSG_ADDR_MAX], uint16_t port);
/*
 * Starts to make or accept connections for this pairing, until link_disable(). A link that goes
 * down is retried every 200 ms. self and peer are the workers' incarnations. Both ends refuse a
 * connection of another pairing or incarnation (TRAPS 10).
 */
void link_enable(struct link *link, uint64_t pairing, uint64_t self, uint64_t peer);
/* Closes the connection and stops making new ones. `down` is not called for it. */
void link_disable(struct link *link);
/*
 * Switches packing on or off. If on, data is compressed while the network is the bottleneck, and
 * payloads of zeroes are left out.
 */
void link_set_packing(struct link *link, bool packs);
/* Returns true if a connection has completed its handshake, and has not failed since. */
bool link_is_up(const struct link *link);
/*
 * Queues a frame, which is sent when the loop becomes idle at the latest. Header and payload are
 * copied, so the caller may reuse them at once. Does nothing if the link is not up.
 */
void link_send(struct link *link, const struct frame_header *h, const void *payload);
/*
 * Returns the bytes that are queued and not yet taken by the kernel, or 0 if the link is down. A
 * resync holds back above a few MiB.
 */
size_t link_backlog(const struct link *link);
/* Returns the number of the corosync ring that the connection uses, or -1 if the link is down. */
int link_ring(const struct link *link);
/*
 * Closes and frees the link, which may be NULL. No more callbacks are made. It runs the io_uring
 * for up to 2 s until the operations in flight have ended, so do not call it from a callback of
 * that ring.
 */
void link_close(struct link *link);
/*
 * Derives a link's key by HKDF-SHA256 from the cluster's authkey file, with the unit's id as
 * context. Returns 0, or a negative errno with a message in fail: -ENOENT, -EACCES, or -EINVAL if
 * the file does not hold 32 to 4096 bytes.
 */
int link_derive_key(uint8_t key[32], const char *authkey_path, const uint8_t unit_id[16],
		    struct vt_fail *fail);

#endif
