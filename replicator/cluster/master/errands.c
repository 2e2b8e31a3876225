// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps vmtwin-errands running while this host is in the cluster. Nothing else depends on it. */

#include "base/paths.h"
#include "cluster/master/errands.h"
#include "cluster/master/helper.h"
#include "cluster/master/master.h"

#define POLL_MS 1000

static struct master_helper helper = {.fd = -1};
static qb_loop_timer_handle timer;

/* The helper sends nothing, so the only event is that its socket closes. */
static int32_t on_packet([[maybe_unused]] int32_t fd, [[maybe_unused]] int32_t revents, void *data)
{
	char nothing;
	master_helper_receive(data, &helper, &nothing, sizeof nothing);
	return 0;
}

static void on_due(void *data)
{
	struct master *m = data;
	timer = 0;
	if (m->ready && !helper.pid)
		master_helper_start(m, &helper, VT_LIBEXEC_DIR "/vmtwin-errands",
				    (const char *const[]){m->self_name, NULL}, on_packet);
	master_timer(m, &timer, POLL_MS, m, on_due);
}

void master_errands_start(struct master *m)
{
	on_due(m);
}

bool master_errands_child_ended(struct master *m, pid_t pid)
{
	if (pid != helper.pid)
		return false;
	master_helper_ended(m, &helper);
	return true;
}
