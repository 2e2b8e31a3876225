// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Sends one request to vmtwind and prints the reply, a line a pair, for tests:
 *   ctl-call [-t MS | --old] cmd=monitor unit=vm1
 * or to a worker, as the agents do, and prints only what has failed:
 *   ctl-call --worker UNIT CMD
 * Exit status: 0 the reply's rc is 0, 1 it is not, 2 usage, 3 no reply.
 */
#include <errno.h>
#include <qb/qbipcc.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "protocol/ipc/ask_worker.h"
#include "protocol/ipc/client.h"
#include "protocol/wire/ctl.h"

static void print(const struct vt_kv *kv)
{
	const char *key, *value;
	for (size_t pos = 0; vt_kv_next(kv, &pos, &key, &value);)
		printf("%s=%s\n", key, value);
}

/* As programs of the first release do it. */
static int old_call(const struct vt_kv *request, struct vt_kv *reply, struct vt_fail *fail)
{
	_Alignas(8) char msg[VT_CTL_MSG_MAX];
	ssize_t n = vt_ctl_encode_request(request, msg, sizeof msg);
	qb_ipcc_connection_t *c = qb_ipcc_connect(VT_IPC_NAME, VT_CTL_MSG_MAX);
	if (!c)
		return vt_fail(fail, -errno, "no connection: %s", strerror(errno));
	n = qb_ipcc_send(c, msg, (size_t)n);
	if (n >= 0)
		n = qb_ipcc_recv(c, msg, sizeof msg, 20000);
	qb_ipcc_disconnect(c);
	if (n < 0)
		return vt_fail(fail, (int)n, "no answer: %s", strerror((int)-n));
	return vt_ctl_decode_reply(reply, msg, (size_t)n);
}

int main(int argc, char **argv)
{
	static struct vt_kv request, reply;
	struct vt_fail fail = {0};
	int timeout_ms = 20000, at = 1;
	if (argc == 4 && strcmp(argv[1], "--worker") == 0) {
		if (worker_ask(argv[2], argv[3], timeout_ms, &reply, &fail) == 0)
			return 0;
		puts(fail.text);
		return 1;
	}
	bool old = argc > 1 && strcmp(argv[1], "--old") == 0;
	if (old) {
		at = 2;
	} else if (argc > 2 && strcmp(argv[1], "-t") == 0) {
		timeout_ms = atoi(argv[2]);
		at = 3;
	}
	vt_kv_init(&request);
	for (; at < argc; at++) {
		char *equals = strchr(argv[at], '=');
		if (!equals)
			return 2;
		*equals = '\0';
		vt_kv_add(&request, argv[at], "%s", equals + 1);
	}
	if (!vt_kv_get(&request, "timeout_ms"))
		vt_kv_add(&request, "timeout_ms", "%d", timeout_ms);
	int rc;
	if (old)
		rc = old_call(&request, &reply, &fail);
	else
		rc = vt_ctl_call(&request, &reply, timeout_ms, &fail);
	if (rc < 0) {
		printf("error=%d\ntext=%s\n", fail.code, fail.text);
		return 3;
	}
	print(&reply);
	return vt_kv_long(&reply, "rc", -1) == 0 ? 0 : 1;
}
