/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The data link to the peer's worker: TCP with TLS 1.3 PSK (GnuTLS over memory buffers; the ring
 * does the socket I/O). One side listens, the other connects (who: told by the shell, the lower
 * node id connects); all rings' addresses are tried in turn, the best ring first: the
 * lowest one that is not to be avoided. A link moves to a better ring that has been good for a
 * while. The link does not decide anything: it says up and down and hands over frames.
 */
#ifndef VMTWIN_PROTOCOL_LINK_LINK_H
#define VMTWIN_PROTOCOL_LINK_LINK_H

#include "base/log.h"
#include "protocol/system/ring.h"
#include "protocol/wire/frame.h"
#include "protocol/wire/wmsg.h"

struct vl_link;

/* A buffer from the shared pool (system/pool.h) that carries a payload; page-aligned data. */
struct vp_buf;

struct vl_config {
	const char *unit;    /* for messages and the handshake */
	uint8_t unit_id[16]; /* the unit's uuid; a peer with another one is refused */
	uint8_t key[32];     /* pre-shared key; see vl_derive_key */
	uint16_t port, peer_port;
	uint8_t rings;
	/* By ring; in numbers. "" and names are passed over: their address is not known yet
	 * (vl_set_addresses). */
	char self_addr[VW_RINGS][VW_ADDR_MAX]; /* listened on */
	char peer_addr[VW_RINGS][VW_ADDR_MAX]; /* tried in order */
	bool connector;			       /* true: we connect; false: we listen */
	/* silence after which the link is down; pings go at a fifth of it */
	uint32_t timeout_ms;
	bool compares; /* the owner answers VF_CHECK: the peer is told */
	bool packs;    /* see vl_set_packing */
	bool logs;     /* the owner keeps an activity log: the same */
	/* Shared by this host's links, so that bulk gives way to commits. Not copied; or NULL. */
	const char *commits_file;
};

struct vl_events {
	void *ctx;
	/* The handshake is done: both ends are in this pairing. */
	void (*up)(void *ctx);
	/* Was up and is not any more (text says why). Comes once for each up, from vr_run only. */
	void (*down)(void *ctx, const char *text);
	/* The link goes on at another ring, without a break (vl_ring). May be NULL. */
	void (*moved)(void *ctx);
	/* A checked frame. The callee owns payload (NULL if length 0) and returns it to the
	 * pool. */
	void (*frame)(void *ctx, const struct vf_header *h, struct vp_buf *payload);
	/* Something a person should know (refused peer, wrong key, port in use), rate-limited. */
	void (*note)(void *ctx, enum vt_level level, const char *text);
};

struct vp_pool;

/*
 * Makes a link; the listener's sockets are bound at once: -EADDRINUSE with text in fail if a port
 * is still taken after 2 s (the kernel frees that of a killed worker a moment late). The link
 * copies config and events. 0 or negative errno.
 */
int vl_open(struct vl_link **link, struct vr_ring *ring, struct vp_pool *pool,
	    const struct vl_config *config, const struct vl_events *events, struct vt_fail *fail);
/*
 * Another id of the unit, or another key, for the connections to come. Only while the
 * link is disabled. 0 or -ENOMEM.
 */
int vl_set_unit(struct vl_link *link, const uint8_t unit_id[16], const uint8_t key[32]);
/*
 * New addresses of both ends. A connection that works stays; the listener's sockets follow, those
 * that can't be bound are tried again until they can.
 */
void vl_set_addresses(struct vl_link *link, const struct vw_addresses *at);
/* Sets the rings that are used only while no other one works, a bit for each. */
void vl_avoid(struct vl_link *link, uint8_t rings);
/* New addresses or port of the peer (it may have changed its configuration). */
void vl_set_peer(struct vl_link *link, uint8_t rings, char addr[][VW_ADDR_MAX], uint16_t port);
/*
 * From now on try (or accept) connections in this pairing, again and again until vl_disable; a link
 * that goes down is tried again every 200 ms. self and peer are the workers' incarnations. A
 * connection of another pairing or incarnation is refused by both ends (TRAPS 10).
 */
void vl_enable(struct vl_link *link, uint64_t pairing, uint64_t self, uint64_t peer);
/* Ends the connection and tries no more. No `down` is called for it. */
void vl_disable(struct vl_link *link);
/* Whether data is compressed while the network is the limit, and zeroes are left out. */
void vl_set_packing(struct vl_link *link, bool packs);
bool vl_is_up(const struct vl_link *link);
/* The core at the other end of the link that is up knows ASK and PROMISE (core/msg.h). */
bool vl_peer_promises(const struct vl_link *link);
/* The worker at the other end answers VF_CHECK. */
bool vl_peer_compares(const struct vl_link *link);
/* Its core knows the messages of a live move. */
bool vl_peer_hands_over(const struct vl_link *link);
/* It said VF_UNPACKS. */
bool vl_peer_unpacks(const struct vl_link *link);
/* It said VF_HEALS. */
bool vl_peer_heals(const struct vl_link *link);
/* It keeps an activity log (VF_LOGS). */
bool vl_peer_logs(const struct vl_link *link);
/*
 * Queues a frame; header and payload are taken over before return, so payload may
 * change afterwards. Sent when the loop gets idle. Ignored when the link isn't up.
 */
void vl_send(struct vl_link *link, const struct vf_header *h, const void *payload);
/* Bytes queued and not yet taken by the kernel: resync holds back above a few MiB. */
size_t vl_backlog(const struct vl_link *link);
/* Which ring the connection uses, -1 if down. */
int vl_ring(const struct vl_link *link);
/* Frees all. Callbacks do not come any more; operations in flight are waited for by running the
 * ring, 2 s at most. Not to be called from a callback of the ring. */
void vl_close(struct vl_link *link);
/*
 * Key of a unit's link: HKDF-SHA256 of the cluster's authkey (file) with the unit's id as context.
 * -ENOENT, -EACCES, -EINVAL (shorter than 32 bytes) with text.
 */
int vl_derive_key(uint8_t key[32], const char *authkey_path, const uint8_t unit_id[16],
		  struct vt_fail *fail);

#endif
