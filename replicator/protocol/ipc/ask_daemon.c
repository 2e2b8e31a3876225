// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/ipc/ask_daemon.h"

#include <errno.h>
#include <stdlib.h>

#include "base/text/text.h"
#include "protocol/ipc/client.h"

int daemon_ask(const char *verb, const char *unit, const char *key, long value, int timeout_ms,
	       struct vt_kv *reply, struct vt_fail *fail)
{
	struct vt_kv request;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "%s", verb);
	vt_kv_add(&request, "unit", "%s", unit);
	vt_kv_add(&request, "timeout_ms", "%d", timeout_ms);
	if (key)
		vt_kv_add(&request, key, "%ld", value);
	int rc = vt_ctl_call(&request, reply, timeout_ms, fail);
	if (rc < 0)
		return rc;
	rc = (int)vt_kv_long(reply, "rc", -EBADMSG);
	const char *text = daemon_word(reply, "text");
	if (rc == 0)
		return 0;
	char *named = vt_with_names(text, unit, daemon_word(reply, "host"));
	const char *reason = named ? named : text;
	vt_fail(fail, rc, "%s", *text ? reason : DAEMON_NO_REASON);
	free(named);
	return rc;
}

const char *daemon_word(const struct vt_kv *reply, const char *key)
{
	const char *value = vt_kv_get(reply, key);
	return value ? value : "";
}
