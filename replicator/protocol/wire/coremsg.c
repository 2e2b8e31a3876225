// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/coremsg.h"

#include <errno.h>
#include <string.h>

#include "base/data/buf.h"
#include "protocol/wire/eras.h"

enum { H_CERTAIN = 1, H_SURVIVED = 2 };

static void put_hello(struct vt_wbuf *w, const struct core_hello *h)
{
	vt_put_bytes(w, h->unit_id, sizeof h->unit_id);
	vt_put_u64(w, h->incarnation);
	vt_put_u64(w, h->nonce);
	vt_put_u64(w, h->echo);
	vt_put_u64(w, h->pairing);
	vt_put_u8(w, (uint8_t)h->standing);
	vt_put_u8(w, (uint8_t)h->role);
	vt_put_u8(w, (uint8_t)((h->certain ? H_CERTAIN : 0) | (h->survived ? H_SURVIVED : 0)));
	vt_put_u8(w, 0); /* the mode is agreed over the link */
	vt_put_u64(w, h->map_base);
	vt_put_u32(w, h->lease_ms);
	vt_put_u16(w, h->port);
	coremsg_put_log(w, &h->log);
}

static void get_hello(struct vt_rbuf *r, struct core_hello *h)
{
	vt_get_bytes(r, h->unit_id, sizeof h->unit_id);
	h->incarnation = vt_get_u64(r);
	h->nonce = vt_get_u64(r);
	h->echo = vt_get_u64(r);
	h->pairing = vt_get_u64(r);
	uint8_t standing = vt_get_u8(r);
	uint8_t role = vt_get_u8(r);
	uint8_t flags = vt_get_u8(r);
	uint8_t mode = vt_get_u8(r);
	h->map_base = vt_get_u64(r);
	h->lease_ms = vt_get_u32(r);
	h->port = vt_get_u16(r);
	coremsg_get_log(r, &h->log);
	if (standing < CORE_SYNCING || standing > CORE_SOLO || role > CORE_DEMOTING || flags > 3 ||
	    mode != 0 || h->lease_ms < COREMSG_LEASE_MIN_MS || h->lease_ms > COREMSG_LEASE_MAX_MS ||
	    h->nonce == 0 || h->incarnation == 0)
		r->failed = true;
	h->standing = (enum core_standing)standing;
	h->role = (enum core_role)role;
	h->certain = flags & H_CERTAIN;
	h->survived = flags & H_SURVIVED;
}

int coremsg_encode(const struct core_msg *msg, uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, COREMSG_MAX);
	vt_put_u8(&w, COREMSG_VERSION);
	vt_put_u8(&w, (uint8_t)msg->type);
	vt_put_u64(&w, msg->pairing);
	vt_put_u64(&w, msg->request);
	if (msg->type == CORE_MSG_HELLO)
		put_hello(&w, &msg->u.hello);
	else if (msg->type == CORE_MSG_PAIR || msg->type == CORE_MSG_ERA)
		coremsg_put_log(&w, &msg->u.log);
	return w.failed ? -EMSGSIZE : (int)w.len;
}

static bool known(uint8_t type)
{
	return (type >= CORE_MSG_HELLO && type <= CORE_MSG_PING) ||
	       (type >= CORE_MSG_GO && type <= CORE_MSG_REFUSE);
}

int coremsg_decode(struct core_msg *msg, const void *bytes, size_t len)
{
	struct vt_rbuf r;
	memset(msg, 0, sizeof *msg);
	vt_rbuf_init(&r, bytes, len);
	uint8_t version = vt_get_u8(&r);
	if (!r.failed && version != COREMSG_VERSION)
		return -EPROTONOSUPPORT;
	uint8_t type = vt_get_u8(&r);
	msg->pairing = vt_get_u64(&r);
	msg->request = vt_get_u64(&r);
	if (r.failed || !known(type))
		return -EBADMSG;
	msg->type = (enum core_msg_type)type;
	if (msg->type == CORE_MSG_HELLO)
		get_hello(&r, &msg->u.hello);
	else if (msg->type == CORE_MSG_PAIR || msg->type == CORE_MSG_ERA)
		coremsg_get_log(&r, &msg->u.log);
	return vt_rbuf_done(&r) ? 0 : -EBADMSG;
}
