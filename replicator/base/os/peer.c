// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/os/peer.h"

#include <string.h>

bool vt_peer_is_root(int fd, struct ucred *who)
{
	struct ucred found = {.pid = 0, .uid = (uid_t)-1, .gid = (gid_t)-1};
	socklen_t len = sizeof found;
	bool known = getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &found, &len) == 0;
	if (who)
		*who = found;
	return known && found.uid == 0;
}

bool vt_peer_next_is_roots(int fd)
{
	_Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct ucred))];
	struct msghdr msg = {.msg_control = control, .msg_controllen = sizeof control};
	struct ucred sender;
	if (recvmsg(fd, &msg, MSG_PEEK | MSG_DONTWAIT) < 0)
		return false;
	const struct cmsghdr *c = CMSG_FIRSTHDR(&msg);
	if (!c || c->cmsg_level != SOL_SOCKET || c->cmsg_type != SCM_CREDENTIALS)
		return false;
	memcpy(&sender, CMSG_DATA(c), sizeof sender);
	return sender.uid == 0;
}
