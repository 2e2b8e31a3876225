// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/process/peer.h"

bool vt_peer_is_root(int fd, struct ucred *who)
{
	struct ucred found = {.pid = 0, .uid = (uid_t)-1, .gid = (gid_t)-1};
	socklen_t len = sizeof found;
	bool known = getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &found, &len) == 0;
	if (who)
		*who = found;
	return known && found.uid == 0;
}
