// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/errand.h"

#include <errno.h>
#include <string.h>

#include "base/data/buf.h"

#define VERSION 1

static void put_text(struct vt_wbuf *w, const char *text)
{
	size_t len = text ? strlen(text) : 0;
	w->failed |= len >= ERRAND_TEXT_MAX;
	vt_put_u32(w, (uint32_t)len);
	vt_put_bytes(w, text ? text : "", len + 1);
}

int errand_encode(const struct errand_msg *msg, uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, ERRAND_PACKET_MAX);
	vt_put_u8(&w, VERSION);
	vt_put_u8(&w, (uint8_t)msg->kind);
	vt_put_u64(&w, msg->call);
	vt_put_u64(&w, msg->ticket);
	vt_put_u8(&w, msg->code);
	vt_put_str(&w, msg->host);
	vt_put_str(&w, msg->what);
	vt_put_str(&w, msg->unit);
	put_text(&w, msg->file);
	put_text(&w, msg->text);
	return w.failed ? -EMSGSIZE : (int)w.len;
}

static const char *get_text(struct vt_rbuf *r)
{
	size_t len = vt_get_u32(r);
	const char *text = NULL;
	if (len < ERRAND_TEXT_MAX)
		text = (const char *)vt_get_ref(r, len + 1);
	r->failed |= !text || strnlen(text, len + 1) != len;
	return text;
}

int errand_decode(struct errand_msg *msg, const void *packet, size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, packet, len);
	uint8_t version = vt_get_u8(&r), kind = vt_get_u8(&r);
	if (!r.failed && version != VERSION)
		return -EPROTONOSUPPORT;
	if (kind < ERRAND_CALL || kind > ERRAND_REPLY)
		return -EBADMSG;
	msg->kind = (enum errand_kind)kind;
	msg->call = vt_get_u64(&r);
	msg->ticket = vt_get_u64(&r);
	msg->code = vt_get_u8(&r);
	vt_get_str(&r, msg->host, sizeof msg->host);
	vt_get_str(&r, msg->what, sizeof msg->what);
	vt_get_str(&r, msg->unit, sizeof msg->unit);
	msg->file = get_text(&r);
	msg->text = get_text(&r);
	bool named = !msg->unit[0] || vt_unit_name_ok(msg->unit);
	return vt_rbuf_done(&r) && named ? 0 : -EBADMSG;
}
