/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An encrypted connection for one live move, or to a VM's screen: TLS as on the data link, with a
 * key for that use alone. Its ends may first exchange key/value sets, and then it carries a
 * connection of libvirt or QEMU. The functions block.
 */
#ifndef VMTWIN_PROTOCOL_LINK_TUNNEL_H
#define VMTWIN_PROTOCOL_LINK_TUNNEL_H

#include "base/data/kv.h"
#include "base/log.h"
#include "protocol/link/tls.h"
#include "protocol/link/pace.h"

struct link_tunnel_config {
	const char *authkey;	 /* corosync's file */
	const char *id;		 /* of this use: 16 hexadecimal digits */
	const char *self, *peer; /* addresses in numbers */
	/*
	 * This host's addresses on other rings, each after a space, or NULL. A listener uses them
	 * too, because the data link may change its ring between the moments when the two hosts
	 * check it.
	 */
	const char *others;
	uint16_t port;
	bool listens;
	const char *purpose; /* for messages; NULL: "the VM's memory" */
	/* Called once a second while waiting for the other end; false cancels. May be NULL. */
	bool (*is_wanted)(const void *ctx);
	const void *ctx;
};

struct link_tunnel {
	int fd;
	struct tls_creds creds;
	struct tls_session tls;
	struct link_pacer pacer;
};

/*
 * Connects or listens, and completes the TLS handshake, trying for limit_ms. Returns 0, or a
 * negative errno with a message in fail: -ECANCELED if is_wanted() returned false. Call
 * link_tunnel_close() in any case.
 */
int link_tunnel_open(struct link_tunnel *t, const struct link_tunnel_config *config, int limit_ms,
		     struct vt_fail *fail);
/*
 * Sends a key/value set to the other end within limit_ms. Returns 0, or a negative errno with a
 * message in fail.
 */
int link_tunnel_send(struct link_tunnel *t, const struct vt_kv *kv, int limit_ms,
		     struct vt_fail *fail);
/*
 * Receives a key/value set into kv within limit_ms. Returns 0, or a negative errno with a message
 * in fail.
 */
int link_tunnel_receive(struct link_tunnel *t, struct vt_kv *kv, int limit_ms,
			struct vt_fail *fail);
/*
 * Relays bytes in both directions between the tunnel and the socket fd. goes_on(ctx) is called
 * every ask_ms; with 0, also between reading any bytes and sending them. Returns 0 when fd ends or
 * fails. Otherwise fills in fail, and returns -ECONNRESET if the tunnel has ended, or -ECANCELED if
 * goes_on() returned false.
 */
int link_tunnel_relay(struct link_tunnel *t, int fd, bool (*goes_on)(void *ctx), void *ctx,
		      int ask_ms, struct vt_fail *fail);
/* Closes the connection, and frees its session and key. */
void link_tunnel_close(struct link_tunnel *t);

#endif
