// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/viewmsg.h"

#include <errno.h>

#include "base/data/buf.h"

void view_msg_encode(const struct view_msg *msg, uint8_t out[VIEW_MSG_SIZE])
{
	struct vt_wbuf w;
	vt_wbuf_init(&w, out, VIEW_MSG_SIZE);
	vt_put_u8(&w, (uint8_t)msg->kind);
	vt_put_u64(&w, msg->inode);
	vt_put_u64(&w, msg->offset);
	vt_put_u64(&w, msg->length);
}

int view_msg_decode(struct view_msg *msg, const void *packet, size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, packet, len);
	msg->kind = vt_get_u8(&r);
	msg->inode = vt_get_u64(&r);
	msg->offset = vt_get_u64(&r);
	msg->length = vt_get_u64(&r);
	bool fits = msg->offset <= INT64_MAX && msg->length <= INT64_MAX - msg->offset;
	return vt_rbuf_done(&r) && fits && msg->kind >= VIEW_MOMENT && msg->kind < VIEW_KINDS
		   ? 0
		   : -EBADMSG;
}
