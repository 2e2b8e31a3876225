// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The client for a vmtwind of an older release, which has not been restarted since the upgrade.
 * That daemon uses libqb IPC at an abstract socket name, which any account can take while vmtwind
 * is not running. Messages are datagrams between two names to which any account can send. libqb's
 * own client does not check who the other end is, so this one does.
 */
#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <qb/qbipc_common.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/log.h"
#include "base/paths.h"
#include "base/os/peer.h"
#include "protocol/ipc/client_int.h"
#include "protocol/wire/ctl.h"

/* The longest wait for a full queue. It is short, because the listener may not be vmtwind. */
#define QUEUE_MS 1000
#define BASE_MAX 90 /* characters of a connection's name */

/* The handshake of libqb's IPC. libqb declares it in a private header, so it is repeated here. */
struct hello {
	struct qb_ipc_request_header hdr;
	uint32_t max_msg_size;
} __attribute__((aligned(8)));

struct welcome {
	struct qb_ipc_response_header hdr;
	int32_t type;
	uint32_t max_msg_size;
	intptr_t connection;
	char request[PATH_MAX], response[PATH_MAX], event[PATH_MAX];
} __attribute__((aligned(8)));

/*
 * Waits until fd is readable. Returns 0 or a negative errno: -ECONNREFUSED if the server has closed
 * the socket `setup`, which is ignored if it is -1.
 */
static int wait_for(int fd, int setup, uint64_t deadline_ns)
{
	struct pollfd p[] = {{.fd = fd, .events = POLLIN}, {.fd = setup, .events = POLLIN}};
	for (;;) {
		int left = vt_ms_until(deadline_ns);
		int n = poll(p, 2, left);
		if (n > 0)
			return p[0].revents ? 0 : -ECONNREFUSED;
		if ((n < 0 && errno != EINTR) || left == 0)
			return n < 0 ? -errno : -ETIMEDOUT;
	}
}

/*
 * Returns an abstract socket address, padded with zeroes as libqb does it. A name that is too long
 * is cut, and nobody answers there.
 */
static struct sockaddr_un name_of(const char *base, const char *end)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	snprintf(at.sun_path + 1, sizeof at.sun_path - 1, "%.*s%s", BASE_MAX, base, end);
	return at;
}

static int greet(int fd, struct welcome *welcome, uint64_t deadline_ns, struct ucred *who)
{
	const struct sockaddr_un at = name_of(VT_IPC_NAME, "");
	const struct hello hello = {.hdr = {.id = QB_IPC_MSG_AUTHENTICATE, .size = sizeof hello},
				    .max_msg_size = VT_CTL_MSG_MAX};
	uint64_t queue_ns = vt_boottime_ns() + QUEUE_MS * 1000000ULL;
	while (connect(fd, (const struct sockaddr *)&at, sizeof at) != 0) {
		if (errno != EAGAIN && errno != EINTR)
			return vt_ctl_connect_error(errno);
		if (vt_ms_until(queue_ns) == 0 || vt_ms_until(deadline_ns) == 0)
			return -ETIMEDOUT;
		poll(NULL, 0, VT_CTL_PAUSE_MS);
	}
	if (!vt_peer_is_root(fd, who))
		return -EKEYREJECTED;
	if (send(fd, &hello, sizeof hello, MSG_NOSIGNAL) < 0)
		return vt_ctl_connect_error(errno);
	for (size_t have = 0; have < sizeof *welcome;) {
		int rc = wait_for(fd, -1, deadline_ns);
		if (rc < 0)
			return rc;
		ssize_t n = recv(fd, (char *)welcome + have, sizeof *welcome - have, 0);
		if (n <= 0)
			return vt_ctl_connect_error(n < 0 ? errno : ECONNRESET);
		have += (size_t)n;
	}
	if (welcome->hdr.error != 0)
		return vt_ctl_connect_error(welcome->hdr.error < 0 ? -welcome->hdr.error
								   : welcome->hdr.error);
	if (welcome->type != QB_IPC_SOCKET ||
	    !memchr(welcome->response, 0, sizeof welcome->response))
		return -EBADMSG;
	return 0;
}

static ssize_t talk(int fd, int setup, const char *base, void *msg, size_t len, size_t cap,
		    uint64_t deadline_ns)
{
	const struct sockaddr_un own = name_of(base, "-response"), peer = name_of(base, "-request");
	const int on = 1;
	if (setsockopt(fd, SOL_SOCKET, SO_PASSCRED, &on, sizeof on) != 0 ||
	    bind(fd, (const struct sockaddr *)&own, sizeof own) != 0 ||
	    connect(fd, (const struct sockaddr *)&peer, sizeof peer) != 0 ||
	    send(fd, msg, len, MSG_NOSIGNAL) < 0)
		return vt_ctl_connect_error(errno);
	for (;;) {
		/*
		 * Once it is connected, only vmtwind can send here. But others may have sent
		 * before.
		 */
		int rc = wait_for(fd, setup, deadline_ns);
		if (rc < 0)
			return rc;
		bool root = vt_peer_next_is_roots(fd);
		ssize_t n = recv(fd, msg, cap, 0);
		if (n < 0 && errno != EAGAIN)
			return vt_ctl_connect_error(errno);
		if (n >= 0 && root)
			return n;
	}
}

ssize_t vt_ctl_old_exchange(void *msg, size_t len, size_t cap, uint64_t deadline_ns,
			    struct ucred *who)
{
	struct welcome welcome;
	int setup = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	ssize_t rc;
	if (setup < 0 || fd < 0)
		rc = -errno;
	else
		rc = greet(setup, &welcome, deadline_ns, who);
	if (rc == 0)
		rc = talk(fd, setup, welcome.response, msg, len, cap, deadline_ns);
	if (fd >= 0)
		close(fd);
	if (setup >= 0)
		close(setup);
	return rc;
}
