// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/status/alone.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "base/report/states.h"
#include "base/conf/unitconf.h"
#include "protocol/ipc/ask_daemon.h"
#include "monitoring/status/hosts.h"
#include "protocol/ipc/ask_worker.h"

enum { WORKER_MS = 1000, ALL_MS = 4000 };

static void add(struct vt_kv *reply, unsigned n, const char *key, const char *value)
{
	char full[32];
	snprintf(full, sizeof full, "unit%u.%s", n, key);
	if (value[0])
		vt_kv_add(reply, full, "%s", value);
}

static void add_unit(struct vt_kv *reply, unsigned n, const char *unit, int limit_ms)
{
	struct vt_kv worker_reply;
	struct vt_fail fail = {};
	struct status_names names = {};
	int rc = -ETIMEDOUT;
	if (limit_ms > 0)
		rc = worker_ask(unit, "monitor", limit_ms, &worker_reply, &fail);
	add(reply, n, "name", unit);
	status_find_names(unit, "", &names);
	add(reply, n, "host", names.own);
	if (rc == 0) {
		add(reply, n, "state", daemon_word(&worker_reply, "state"));
		add(reply, n, "text", daemon_word(&worker_reply, "reason"));
	} else {
		add(reply, n, "state", vt_mirror_names[VT_MIRROR_UNKNOWN]);
		add(reply, n, "text",
		    fail.text[0] ? fail.text : "not asked, because the others took too long");
	}
	add(reply, n, "peer.host", rc == 0 ? daemon_word(&worker_reply, "peer") : names.peer);
	add(reply, n, "peer.state", vt_mirror_names[VT_MIRROR_UNKNOWN]);
}

unsigned status_ask_workers(struct vt_kv *reply, const char *only)
{
	uint64_t end_ns = vt_boottime_in_ms(ALL_MS);
	unsigned n = 0;
	vt_kv_init(reply);
	char **names;
	int count = vt_unit_files(VT_UNIT_DIR, &names);
	for (int i = 0; i < count && !reply->failed; i++)
		if (vt_unit_name_ok(names[i]) && (!only[0] || strcmp(only, names[i]) == 0))
			add_unit(reply, n++, names[i], vt_boottime_ns() < end_ns ? WORKER_MS : 0);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return n;
}
