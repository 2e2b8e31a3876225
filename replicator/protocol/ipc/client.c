// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/ipc/client.h"

#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <string.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/peer.h"
#include "protocol/wire/ctl.h"

#define PAUSE_MS 20 /* between tries while the server's queue is full */

static int explain(struct vt_fail *fail, int rc, int timeout_ms, const struct ucred *who)
{
	switch (rc) {
	case -EKEYREJECTED:
		return vt_fail(fail, -ECONNREFUSED,
			       "vmtwind does not run, and process %d of user %u, who is not root, "
			       "answers in its place: it was not asked. Start vmtwind: systemctl "
			       "start vmtwind; and find out what that process is: ps -fp %d",
			       (int)who->pid, (unsigned)who->uid, (int)who->pid);
	case -ECONNREFUSED:
		return vt_fail(fail, rc, "vmtwind does not run, start it: systemctl start vmtwind");
	case -ETIMEDOUT:
		return vt_fail(fail, rc,
			       "vmtwind did not answer within %d ms; look at it: systemctl status "
			       "vmtwind",
			       timeout_ms);
	case -EACCES:
		return vt_fail(fail, rc, "vmtwind talks to root only: run this as root");
	case -EMSGSIZE:
		return vt_fail(fail, rc, "the request to vmtwind is too long");
	case -EBADMSG:
		return vt_fail(fail, rc,
			       "vmtwind's answer makes no sense: do vmtwind and this program come "
			       "from the same version? Then restart it: systemctl restart vmtwind");
	default:
		return vt_fail(fail, rc,
			       "can't talk to vmtwind: %s; look at it: systemctl status vmtwind",
			       strerror(-rc));
	}
}

/* Returns a negative errno. All that mean an absent or vanished server become -ECONNREFUSED. */
static int connect_error(int err)
{
	switch (err) {
	case ENOENT:
	case ECONNREFUSED:
	case ECONNRESET:
	case ENOTCONN:
	case ESHUTDOWN:
	case EPIPE:
		return -ECONNREFUSED;
	case EPERM:
		return -EACCES;
	default:
		return -err;
	}
}

/*
 * Returns the connected socket, or a negative errno. A hung server accepts nobody, so its queue
 * fills up. A full queue is waited for until the deadline, like an answer.
 */
static int connect_limited(uint64_t deadline_ns)
{
	static const struct sockaddr_un at = {.sun_family = AF_UNIX,
					      .sun_path = VT_RUN_DIR "/" VT_CTL_SOCKET};
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	while (connect(fd, (const struct sockaddr *)&at, sizeof at) != 0) {
		int left = vt_ms_until(deadline_ns), err = errno;
		if (err == EAGAIN && left > 0) {
			poll(NULL, 0, left < PAUSE_MS ? left : PAUSE_MS);
		} else if (err != EINTR) {
			close(fd);
			if (err == EAGAIN)
				return -ETIMEDOUT;
			return connect_error(err);
		}
	}
	return fd;
}

/*
 * Sends msg[len] on fd, and stores the reply in msg[cap]. Returns its length or a negative errno.
 */
static ssize_t exchange(int fd, void *msg, size_t len, size_t cap, uint64_t deadline_ns)
{
	struct pollfd p = {.fd = fd, .events = POLLIN};
	if (send(fd, msg, len, MSG_NOSIGNAL) < 0)
		return connect_error(errno);
	for (;;) {
		int left = vt_ms_until(deadline_ns);
		int n = poll(&p, 1, left);
		if (n > 0)
			break;
		if (n < 0 && errno != EINTR)
			return -errno;
		if (left == 0)
			return -ETIMEDOUT;
	}
	ssize_t n = recv(fd, msg, cap, 0);
	if (n <= 0)
		return connect_error(n < 0 ? errno : ECONNRESET);
	return n;
}

int vt_ctl_call(const struct vt_kv *request, struct vt_kv *reply, int timeout_ms,
		struct vt_fail *fail)
{
	uint8_t msg[VT_CTL_MSG_MAX] __attribute__((aligned(8)));
	uint64_t deadline_ns = vt_boottime_in_ms(timeout_ms);
	struct ucred who = {};
	vt_kv_init(reply);
	ssize_t len = vt_ctl_encode_request(request, msg, sizeof msg);
	if (len < 0)
		return explain(fail, (int)len, timeout_ms, &who);
	int fd = connect_limited(deadline_ns);
	ssize_t n = fd;
	if (fd >= 0 && !vt_peer_is_root(fd, &who))
		n = -EKEYREJECTED;
	else if (fd >= 0)
		n = exchange(fd, msg, (size_t)len, sizeof msg, deadline_ns);
	if (fd >= 0)
		close(fd);
	int rc = (int)n;
	if (n >= 0)
		rc = vt_ctl_decode_reply(reply, msg, (size_t)n);
	if (rc == 0)
		return 0;
	return explain(fail, rc, timeout_ms - vt_ms_until(deadline_ns), &who);
}
