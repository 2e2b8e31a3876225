// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * self_fence and the watchdog (vmtwind.conf(5)). This host ends itself when it has had no proof of
 * quorum for so long that other hosts may assume that nothing runs here
 * (docs/reference/FENCING-DETAILS.md). core/guard.h decides when that is.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/fencing/fence_agent.h"
#include "cluster/master/runfile.h"
#include "cluster/master/fencing/self_fence.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/fencing/witness.h"
#include "protocol/core/guard.h"
#include "protocol/system/shutdown.h"
#include "protocol/system/watchdog.h"

/* corosync's exit counts as intended for this long after a request to shut it down. */
#define MASTER_GUARD_SHUTDOWN_MS 20000
/* A vmtwind that has just started waits this long for a proof before it ends the host. */
#define MASTER_GUARD_GRACE_MS 5000
#define MASTER_GUARD_TICK_MS 500

/* These are files in the run directory. */
/* The last proof. It is kept because a host whose corosync is dead has to end too. */
#define PROOF "proof"
/* The armed watchdog, which the next vmtwind has to feed or disarm. */
#define WATCHDOG "watchdog"
#define GRACE "grace" /* an earlier vmtwind has used the grace period */

static bool is_armed(const struct master *m)
{
	return (m->host.self_fence || m->guard.path[0]) && !m->guard.disarmed &&
	       !m->witness.problem[0];
}

static uint64_t own_ns(struct master *m)
{
	uint32_t lease_ms = master_leases(m)->longest_ms;
	return vt_timing_own_ms(lease_ms ? lease_ms : CORE_LEASE_DEFAULT_MS) * VT_NS_PER_MS;
}

static struct core_guard facts(struct master *m)
{
	return (struct core_guard){
	    .armed = is_armed(m),
	    .self_fence = m->host.self_fence,
	    .ending = m->end.under_way,
	    .proof_ns = m->guard.proof_ns,
	    .own_ns = own_ns(m),
	    .watchdog_ns = m->guard.watchdog_ms * VT_NS_PER_MS,
	    .grace_ns = m->guard.grace_ns,
	};
}

/* ---- the watchdog ---------------------------------------------------------------------------- */

static void keep_watchdog(const struct master *m)
{
	char text[VT_WATCHDOG_PATH_MAX + 32];
	snprintf(text, sizeof text, "%u %s\n", m->guard.watchdog_ms, m->guard.path);
	master_run_write(m, WATCHDOG, text);
}

static bool kept_watchdog(const struct master *m, char *device, uint32_t *ms)
{
	char text[VT_WATCHDOG_PATH_MAX + 32];
	unsigned kept_ms = 0;
	bool ok = master_run_read(m, WATCHDOG, text, sizeof text) &&
		  sscanf(text, "%u %127s", &kept_ms, device) == 2 && kept_ms >= 1000;
	*ms = kept_ms;
	return ok;
}

static void close_watchdog(struct master *m, bool disarm)
{
	if (m->guard.fd >= 0)
		vt_watchdog_close(m->guard.fd, disarm);
	m->guard.fd = -1;
	if (disarm)
		master_run_remove(m, WATCHDOG);
}

static bool watchdog_fits(struct master *m)
{
	if (core_guard_watchdog_fits(m->guard.watchdog_ms * VT_NS_PER_MS, own_ns(m)))
		return true;
	if (!m->guard.watchdog_logged)
		vt_log(VT_ERR, NULL,
		       "watchdog_timeout_s = %u in %s is more than half of the %u s that a host "
		       "counts on of its longest lease (nine tenths of lease_ms): the watchdog is "
		       "not armed; make it shorter, or lease_ms longer",
		       m->guard.watchdog_ms / 1000, m->host_conf,
		       (unsigned)(own_ns(m) / VT_NS_PER_MS / 1000));
	m->guard.watchdog_logged = true;
	return false;
}

static void open_watchdog(struct master *m)
{
	struct vt_fail fail = {};
	if (!m->guard.path[0] || m->guard.fd >= 0 || !watchdog_fits(m))
		return;
	int fd = vt_watchdog_open(m->guard.path, m->guard.watchdog_ms, &fail);
	if (fd >= 0)
		vt_log(VT_NOTICE, NULL,
		       "watchdog %s is armed: it resets this host %u s after the last good word of "
		       "the cluster",
		       m->guard.path, m->guard.watchdog_ms / 1000);
	else if (!m->guard.watchdog_logged)
		vt_log(VT_ERR, NULL, "%s; no watchdog guards this host, trying again", fail.text);
	m->guard.watchdog_logged = fd < 0;
	m->guard.fd = fd;
	if (fd >= 0)
		keep_watchdog(m);
}

/* A watchdog that the previous master has armed keeps running. */
static void adopt_watchdog(struct master *m)
{
	char device[VT_WATCHDOG_PATH_MAX] = "";
	uint32_t ms = 0;
	struct vt_fail fail = {};
	bool file_bad = m->witness.problem[0] != '\0';
	if (!kept_watchdog(m, device, &ms))
		return;
	m->guard.fd = vt_watchdog_open(device, ms, &fail);
	if (m->guard.fd < 0) {
		vt_log(VT_ERR, NULL, "the watchdog that was armed before: %s", fail.text);
		return;
	}
	bool wanted =
	    file_bad || (strcmp(device, m->guard.path) == 0 && ms == m->guard.watchdog_ms);
	if (wanted && file_bad) {
		memcpy(m->guard.path, device, sizeof device);
		m->guard.watchdog_ms = ms;
	}
	if (wanted && watchdog_fits(m)) {
		vt_log(VT_INFO, NULL, "watchdog %s is fed on", device);
		return;
	}
	vt_log(VT_NOTICE, NULL,
	       "watchdog %s, armed before, is not wanted any more as it was: disarmed", device);
	close_watchdog(m, true);
}

static void feed(struct master *m)
{
	bool fed = m->guard.fd < 0 || vt_watchdog_feed(m->guard.fd);
	if (!fed && !m->guard.feed_logged)
		vt_log(VT_ERR, NULL, "watchdog %s can't be fed: %s", m->guard.path,
		       strerror(errno));
	m->guard.feed_logged = !fed;
}

/* ---- proofs ---------------------------------------------------------------------------------- */

static void keep_proof(const struct master *m)
{
	char text[32];
	snprintf(text, sizeof text, "%020llu\n", (unsigned long long)m->guard.proof_ns);
	master_run_write(m, PROOF, text);
}

static uint64_t kept_proof(const struct master *m)
{
	char text[32];
	if (!master_run_read(m, PROOF, text, sizeof text))
		return 0;
	uint64_t ns = strtoull(text, NULL, 10);
	return ns <= vt_boottime_ns() ? ns : 0;
}

void master_guard_proof(struct master *m, uint64_t sent_ns)
{
	uint64_t proof_ns = master_witness_host_proof(m, sent_ns);
	if (!is_armed(m) || proof_ns <= m->guard.proof_ns)
		return;
	if (m->guard.proof_ns == 0)
		vt_log(VT_INFO, NULL,
		       "this host ends itself when it has no proof of quorum for nine tenths of "
		       "the longest lease");
	m->guard.proof_ns = proof_ns;
	m->guard.stale_logged = false;
	master_run_remove(m, GRACE);
	keep_proof(m);
	open_watchdog(m);
}

static void on_tick(void *data)
{
	struct master *m = data;
	m->guard.tick = 0;
	if (m->closing)
		return;
	master_timer(m, &m->guard.tick, MASTER_GUARD_TICK_MS, m, on_tick);
	struct core_guard g = facts(m);
	uint64_t now = vt_boottime_ns();
	unsigned acts = core_guard(&g, now);
	unsigned long long silent_s = (now - g.proof_ns) / (1000 * VT_NS_PER_MS);
	if (acts & CORE_GUARD_FEED)
		feed(m);
	if ((acts & CORE_GUARD_STARVE) && m->guard.fd >= 0 && !m->guard.stale_logged) {
		vt_log(VT_ERR, NULL,
		       "no proof of quorum for %llu s: the watchdog is not fed any more", silent_s);
		m->guard.stale_logged = true;
	}
	if (acts & CORE_GUARD_END) {
		vt_log(VT_ERR, NULL,
		       "no proof of quorum for %llu s: others may be told that nothing runs here; "
		       "this host resets itself (self_fence, vmtwind.conf(5))",
		       silent_s);
		master_end_host(m, false, 0);
	}
}

/* ---- maintenance is no emergency ------------------------------------------------------------- */

/*
 * Someone has asked corosync to shut down. Pacemaker refuses that if it runs, so only later is it
 * known whether corosync exits.
 */
static void on_shutdown(void *ctx)
{
	struct master *m = ctx;
	m->guard.shutdown_ns = vt_boottime_ns();
}

static bool pacemaker_runs(void)
{
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, "/proc", &error) {
		char path[300], name[32] = "";
		if (strspn(e.name, "0123456789") != strlen(e.name))
			continue;
		snprintf(path, sizeof path, "/proc/%s/comm", e.name);
		int fd = open(path, O_RDONLY | O_CLOEXEC);
		if (fd < 0)
			continue;
		ssize_t n = read(fd, name, sizeof name - 1);
		close(fd);
		if (n > 0 && strncmp(name, "pacemakerd", 10) == 0)
			return true;
	}
	return error != 0;
}

static void disarm(struct master *m)
{
	m->guard.disarmed = true;
	master_run_remove(m, PROOF);
	close_watchdog(m, true);
}

/*
 * If corosync was shut down on purpose, after Pacemaker, nobody fences the host, and it does not
 * end itself.
 */
void master_guard_corosync_lost(struct master *m)
{
	bool meant = m->guard.shutdown_ns && vt_boottime_ns() - m->guard.shutdown_ns <
						 MASTER_GUARD_SHUTDOWN_MS * VT_NS_PER_MS;
	if ((!is_armed(m) && m->guard.fd < 0) || !meant || pacemaker_runs())
		return;
	vt_log(VT_NOTICE, NULL,
	       "corosync was shut down in order: this host does not end itself for that");
	disarm(m);
}

static int32_t on_shutdown_event(int32_t fd, [[maybe_unused]] int32_t events, void *data)
{
	struct master *m = data;
	if (vt_shutdown_dispatch(m->guard.shutdown) < 0)
		qb_loop_poll_del(m->loop, fd); /* corosync is gone, as the group reports too */
	return 0;
}

int master_guard_watch(struct master *m, struct vt_fail *fail)
{
	if (!m->host.self_fence && !m->guard.path[0])
		return 0;
	int rc = vt_shutdown_open(&m->guard.shutdown, on_shutdown, m, fail);
	if (rc == 0 && qb_loop_poll_add(m->loop, QB_LOOP_HIGH, vt_shutdown_fd(m->guard.shutdown),
					POLLIN, m, on_shutdown_event) < 0)
		rc = vt_fail(fail, -ENOMEM, "out of memory");
	return rc;
}

void master_guard_unwatch(struct master *m)
{
	if (m->guard.shutdown) {
		qb_loop_poll_del(m->loop, vt_shutdown_fd(m->guard.shutdown));
		vt_shutdown_close(m->guard.shutdown);
	}
	m->guard.shutdown = NULL;
}

void master_guard_start(struct master *m)
{
	m->guard.fd = -1;
	memcpy(m->guard.path, m->host.watchdog, sizeof m->guard.path);
	m->guard.watchdog_ms = m->host.watchdog_ms;
	m->guard.proof_ns = kept_proof(m);
	uint64_t now = vt_boottime_ns();
	struct core_guard g = facts(m);
	/* A restart of vmtwind does not extend the deadline, except for one short grace period. */
	bool overdue = core_guard_overdue(&g, now);
	bool grace = overdue && master_run_create_exclusive(m, GRACE);
	if (grace)
		m->guard.grace_ns = now + MASTER_GUARD_GRACE_MS * VT_NS_PER_MS;
	if (!overdue || grace)
		adopt_watchdog(m);
	if (!is_armed(m) && m->guard.fd < 0)
		m->guard.proof_ns = 0;
	else if (is_armed(m) && m->guard.proof_ns && !overdue)
		open_watchdog(m);
	if (is_armed(m) || m->guard.fd >= 0)
		on_tick(m);
}

void master_guard_stop(struct master *m)
{
	bool alive = m->exit_code != 0;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		alive |= master_unit_alive(unit);
	if (!alive && (is_armed(m) || m->guard.fd >= 0))
		disarm(m);
	if (m->guard.fd >= 0)
		vt_log(VT_WARN, NULL,
		       "the watchdog stays armed: vmtwind has to be back within %u s",
		       m->guard.watchdog_ms / 1000);
	else if (alive && m->exit_code == 0 && is_armed(m))
		vt_log(VT_WARN, NULL,
		       "units run on this host, and self_fence is set: vmtwind has to be back "
		       "before their lease is over");
	close_watchdog(m, false);
}
