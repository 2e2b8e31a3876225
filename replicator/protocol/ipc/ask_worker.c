// SPDX-License-Identifier: GPL-2.0-or-later
/* Sends a request directly to a unit's worker, at its socket for the agents (wire/wmsg.h). */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/paths.h"
#include "protocol/ipc/ask_worker.h"
#include "protocol/wire/wmsg.h"

#define AGAIN_MS 50 /* the pause before a retry, if the worker has refused or its queue is full */

int worker_connect(const char *run_dir, const char *unit, const char *suffix)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	int n = snprintf(at.sun_path, sizeof at.sun_path, "%s/%s.%s", run_dir, unit, suffix);
	if (n < 0 || (size_t)n >= sizeof at.sun_path)
		return -ENAMETOOLONG;
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return -errno;
	if (connect(fd, (struct sockaddr *)&at, sizeof at) == 0)
		return fd;
	int err = errno == ENOENT ? ECONNREFUSED : errno;
	close(fd);
	return -err;
}

/*
 * Makes one attempt. Returns 0 or a negative errno. -EAGAIN means that the worker has refused the
 * connection or has ended meanwhile; the next attempt shows which.
 */
static int exchange(const char *unit, const struct wmsg_msg *request, struct wmsg_msg *reply,
		    uint64_t end_ns)
{
	uint8_t packet[WMSG_PACKET_MAX];
	int len = wmsg_encode(request, packet);
	if (len < 0)
		return len;
	int fd = worker_connect(VT_RUN_DIR, unit, WMSG_ASK_SUFFIX);
	if (fd < 0)
		return fd;
	struct pollfd p = {.fd = fd, .events = POLLIN};
	ssize_t n = send(fd, packet, (size_t)len, MSG_NOSIGNAL);
	int ready = -1;
	if (n >= 0)
		ready = poll(&p, 1, vt_ms_until(end_ns));
	if (ready > 0)
		n = recv(fd, packet, sizeof packet, 0);
	close(fd);
	if (ready == 0)
		return -ETIMEDOUT;
	if (ready < 0 || n <= 0)
		return -EAGAIN;
	if (wmsg_decode(reply, packet, (size_t)n) != 0 || reply->type != WMSG_REPLY)
		return -EBADMSG;
	return 0;
}

static int explain(const char *unit, int rc, int limit_ms, struct vt_fail *fail)
{
	if (rc == -ECONNREFUSED)
		return vt_fail(fail, rc, "unit %s: no worker can be asked", unit);
	if (rc == -ETIMEDOUT)
		return vt_fail(fail, rc,
			       "unit %s: its worker does not answer within %d ms: it hangs, or its "
			       "disk does",
			       unit, limit_ms);
	return vt_fail(fail, rc, "unit %s: its worker can't be asked: %s", unit, strerror(-rc));
}

int worker_ask(const char *unit, const char *cmd, int limit_ms, struct vt_kv *reply,
	       struct vt_fail *fail)
{
	static struct wmsg_msg in, out; /* too large for the stack */
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	int rc;
	out.type = WMSG_REQUEST;
	out.u.request.id = 1;
	vt_kv_init(&out.u.request.kv);
	vt_kv_add(&out.u.request.kv, "cmd", "%s", cmd);
	while ((rc = exchange(unit, &out, &in, end_ns)) == -EAGAIN) {
		if (vt_ms_until(end_ns) <= AGAIN_MS) {
			rc = -ETIMEDOUT;
			break;
		}
		poll(NULL, 0, AGAIN_MS);
	}
	vt_kv_init(reply);
	if (rc != 0)
		return explain(unit, rc, limit_ms, fail);
	*reply = in.u.request.kv;
	rc = (int)vt_kv_long(reply, "rc", -EBADMSG);
	const char *text = vt_kv_get(reply, "text");
	if (rc == 0)
		return 0;
	if (!text || !*text)
		text = strerror(rc < 0 ? -rc : rc);
	vt_fail(fail, rc, "%s", text);
	return rc;
}
