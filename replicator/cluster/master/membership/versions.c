// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/master/membership/versions.h"

#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/stamp.h"
#include "base/marks/run_file.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/master.h"
#include "cluster/master/units/unit.h"
#include "cluster/pacemaker/tools.h"
#include "protocol/wire/group.h"

#define TICK_MS 1000
#define PROGRAM_MS 10000
#define RETRY_MS 30000 /* Pacemaker's program does not start while its libraries are replaced. */
#define TEXT_MAX 4096
#define KEYS_BYTES 32 /* bytes that the three keys add to their values */

static void save(const struct vt_versions *versions, const char *name, const char *suffix)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_versions_put(versions, &kv, "");
	vt_run_file_save(&kv, name, suffix);
}

static struct vt_versions load(const char *name, const char *suffix)
{
	struct vt_kv kv;
	vt_run_file_load(&kv, name, suffix);
	return vt_versions_take(&kv, "");
}

/* ---- in the helper --------------------------------------------------------------------------- */

/* Returns false if Pacemaker has not reported its version. */
static bool find_versions(void)
{
	char os_release[TEXT_MAX], features[TEXT_MAX];
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_DROP,
				   .captured = features,
				   .cap = sizeof features};
	if (vt_read_file(VT_OS_RELEASE, os_release, sizeof os_release, NULL) < 0)
		os_release[0] = '\0';
	bool succeeded = vt_run_with(ARGV(PACEMAKERD, "--features"), PROGRAM_MS, &how) == 0;
	const struct vt_versions found = vt_versions_parse(os_release, succeeded ? features : "");
	save(&found, VT_OWN_VERSIONS_FILE);
	return succeeded;
}

/* vmtwind takes a silent helper for a corosync that hangs, so a child does the waiting. */
void master_versions_sample(void)
{
	static pid_t child;
	static uint64_t sampled_stamp;
	static uint64_t retry_ns; /* 0: the last sample has succeeded */
	int status = 0;
	if (child > 0) {
		if (waitpid(child, &status, WNOHANG) == 0)
			return;
		child = 0;
		if (status == 0)
			retry_ns = 0;
	}

	uint64_t stamp = vt_stamp_file(vt_stamp_file(0, VT_OS_RELEASE), PACEMAKERD);
	bool retry = retry_ns && vt_boottime_ns() >= retry_ns;
	if (stamp == sampled_stamp && !retry)
		return;
	sampled_stamp = stamp;
	retry_ns = vt_boottime_in_ms(RETRY_MS);
	child = vt_child_fork();
	if (child != 0)
		return;
	/* The helper's connections must end when it does. */
	closefrom(STDERR_FILENO + 1);
	_exit(find_versions() ? 0 : 1);
}

/* ---- in vmtwind ------------------------------------------------------------------------------ */

void master_versions_put_for_peer(const struct master *m, struct vt_kv *status)
{
	if (status->len + sizeof m->versions.own + KEYS_BYTES <= GROUP_STATUS_MAX)
		vt_versions_put(&m->versions.own, status, "");
}

static void set_peer(struct master *m, const struct vt_versions *versions)
{
	if (memcmp(versions, &m->versions.peer, sizeof *versions) == 0)
		return;
	m->versions.peer = *versions;
	save(versions, VT_PEER_VERSIONS_FILE);
}

void master_versions_take_from_peer(struct master *m, uint32_t node, const struct vt_kv *status)
{
	const struct vt_versions reported = vt_versions_take(status, "");
	m->versions.peer_node = node;
	set_peer(m, &reported);
}

void master_versions_forget_newer(struct master *m)
{
	if (vt_versions_refused(&m->versions.own, &m->versions.peer))
		set_peer(m, &(struct vt_versions){.system = ""});
}

void master_versions_put(const struct master *m, struct vt_kv *reply)
{
	vt_versions_put(&m->versions.own, reply, "");
	vt_versions_put(&m->versions.peer, reply, "peer-");
}

static void on_tick(void *data)
{
	struct master *m = data;
	const struct vt_versions own = load(VT_OWN_VERSIONS_FILE);
	m->versions.timer = 0;
	master_timer(m, &m->versions.timer, TICK_MS, m, on_tick);
	if (!master_is_member(m, m->versions.peer_node))
		master_versions_forget_newer(m);
	if (memcmp(&own, &m->versions.own, sizeof own) == 0)
		return;
	m->versions.own = own;
	/* A worker that is being attached is not to be reported as stopped. */
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (unit->has_conf && (unit->has_status || unit->state == MASTER_DOWN))
			master_send_status(unit);
}

void master_versions_start(struct master *m)
{
	m->versions.own = load(VT_OWN_VERSIONS_FILE);
	m->versions.peer = load(VT_PEER_VERSIONS_FILE);
	master_timer(m, &m->versions.timer, TICK_MS, m, on_tick);
}
