// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/group.h"

#include <errno.h>

#include "base/data/buf.h"

static bool of_unit(enum group_kind kind)
{
	return kind != GROUP_PROOF && kind != GROUP_END_NODE && kind != GROUP_ENDING;
}

int group_encode(const struct group_msg *msg, uint8_t *out)
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, GROUP_PACKET_MAX);
	vt_put_u8(&w, GROUP_VERSION);
	vt_put_u8(&w, (uint8_t)msg->kind);
	if (of_unit(msg->kind))
		vt_put_str(&w, msg->unit);
	switch (msg->kind) {
	case GROUP_UNIT_MESSAGE:
		if (msg->u.message.len > sizeof msg->u.message.payload)
			return -EMSGSIZE;
		vt_put_u32(&w, msg->u.message.len);
		vt_put_bytes(&w, msg->u.message.payload, msg->u.message.len);
		break;
	case GROUP_UNIT_DOWN:
		vt_put_u64(&w, msg->u.incarnation);
		break;
	case GROUP_PROOF:
		vt_put_u64(&w, msg->u.proof.sent_ns);
		vt_put_u64(&w, msg->u.proof.nonce);
		vt_put_u64(&w, msg->u.proof.breaks);
		vt_put_u32(&w, msg->u.proof.lease_ms);
		break;
	case GROUP_END_NODE:
		vt_put_u32(&w, msg->u.end.node);
		vt_put_u64(&w, msg->u.end.request);
		vt_put_u8(&w, msg->u.end.off);
		break;
	case GROUP_ENDING:
		vt_put_u64(&w, msg->u.ending.request);
		vt_put_u8(&w, msg->u.ending.able);
		break;
	case GROUP_STATUS:
		if (msg->u.status.failed || msg->u.status.len > GROUP_STATUS_MAX)
			return -EMSGSIZE;
		vt_put_u32(&w, (uint32_t)msg->u.status.len);
		vt_put_bytes(&w, msg->u.status.bytes, msg->u.status.len);
		break;
	}
	return w.failed ? -EMSGSIZE : (int)w.len;
}

static int get_message(struct vt_rbuf *r, struct group_msg *msg)
{
	msg->u.message.len = vt_get_u32(r);
	if (msg->u.message.len > sizeof msg->u.message.payload)
		return -EBADMSG;
	vt_get_bytes(r, msg->u.message.payload, msg->u.message.len);
	return 0;
}

static int get_status(struct vt_rbuf *r, struct group_msg *msg)
{
	uint32_t len = vt_get_u32(r);
	if (len > GROUP_STATUS_MAX)
		return -EBADMSG;
	const uint8_t *at = vt_get_ref(r, len);
	if (!at)
		return -EBADMSG;
	return vt_kv_decode(&msg->u.status, at, len);
}

static int get_flag(struct vt_rbuf *r, bool *out)
{
	uint8_t flag = vt_get_u8(r);
	*out = flag == 1;
	return flag <= 1 ? 0 : -EBADMSG;
}

static int get_end(struct vt_rbuf *r, struct group_msg *msg)
{
	msg->u.end.node = vt_get_u32(r);
	msg->u.end.request = vt_get_u64(r);
	int rc = get_flag(r, &msg->u.end.off);
	return msg->u.end.node && msg->u.end.request ? rc : -EBADMSG;
}

int group_decode(struct group_msg *msg, const void *packet, size_t len)
{
	struct vt_rbuf r;
	int rc = 0;
	vt_rbuf_init(&r, packet, len);
	uint8_t version = vt_get_u8(&r);
	uint8_t kind = vt_get_u8(&r);
	if (r.failed || version == 0)
		return -EBADMSG;
	if (version != GROUP_VERSION)
		return -EPROTONOSUPPORT;
	msg->kind = (enum group_kind)kind;
	if (of_unit(msg->kind)) {
		vt_get_str(&r, msg->unit, sizeof msg->unit);
		if (r.failed || !vt_unit_name_ok(msg->unit))
			return -EBADMSG;
	}
	switch (kind) {
	case GROUP_UNIT_MESSAGE:
		rc = get_message(&r, msg);
		break;
	case GROUP_UNIT_DOWN:
		msg->u.incarnation = vt_get_u64(&r);
		break;
	case GROUP_PROOF:
		msg->u.proof.sent_ns = vt_get_u64(&r);
		msg->u.proof.nonce = vt_get_u64(&r);
		msg->u.proof.breaks = vt_get_u64(&r);
		msg->u.proof.lease_ms = vt_get_u32(&r);
		break;
	case GROUP_END_NODE:
		rc = get_end(&r, msg);
		break;
	case GROUP_ENDING:
		msg->u.ending.request = vt_get_u64(&r);
		rc = get_flag(&r, &msg->u.ending.able);
		break;
	case GROUP_STATUS:
		rc = get_status(&r, msg);
		break;
	default:
		return -EBADMSG;
	}
	return rc < 0 || !vt_rbuf_done(&r) ? -EBADMSG : 0;
}
