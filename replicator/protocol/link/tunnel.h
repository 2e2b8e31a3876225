/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection of one live move: TLS as on the data link, with a key of that move's own. Its ends
 * may say sets of keys, and then it carries a connection of libvirt or QEMU. For a process that may
 * block.
 */
#ifndef VMTWIN_PROTOCOL_LINK_TUNNEL_H
#define VMTWIN_PROTOCOL_LINK_TUNNEL_H

#include "base/data/kv.h"
#include "base/log.h"
#include "protocol/link/tls.h"
#include "protocol/link/window.h"

struct vl_tunnel_config {
	const char *authkey;	 /* corosync's file */
	const char *id;		 /* of the move: 16 hexadecimal digits */
	const char *self, *peer; /* addresses in numbers */
	/* This host's addresses on other rings, each after a space, or NULL. It listens there too:
	 * the data link may change its ring between the two hosts' looks at it. */
	const char *others;
	uint16_t port;
	bool listens;
	/* Asked once a second while the other end does not come, or NULL. */
	bool (*is_wanted)(const void *ctx);
	const void *ctx;
};

struct vl_tunnel {
	int fd;
	struct tl_creds creds;
	struct tl_session tls;
	struct window window;
};

/* These return 0, or negative errno with the reason in fail. vl_tunnel_close follows in any case.
 */
int vl_tunnel_open(struct vl_tunnel *t, const struct vl_tunnel_config *config, int limit_ms,
		   struct vt_fail *fail);
int vl_tunnel_say(struct vl_tunnel *t, const struct vt_kv *kv, int limit_ms, struct vt_fail *fail);
int vl_tunnel_hear(struct vl_tunnel *t, struct vt_kv *kv, int limit_ms, struct vt_fail *fail);
/* Carries bytes to and from the socket fd until either side ends, or goes_on says no. That is asked
 * every ask_ms; with 0 also between the reading of any bytes and their sending. */
int vl_tunnel_carry(struct vl_tunnel *t, int fd, bool (*goes_on)(void *ctx), void *ctx, int ask_ms,
		    struct vt_fail *fail);
void vl_tunnel_close(struct vl_tunnel *t);

#endif
