// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A host that boots while the other one is away stops waiting for it, if core/survivor.h allows.
 * Nothing is confirmed: Pacemaker fences the other host as usual.
 *
 * A mark on the disk says that this host has started alone. It is removed when the other host is
 * seen, when vmtwind ends in order, and after an hour. So a boot finds it only if the host was
 * switched off soon after such a start.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "cluster/master/jobs.h"
#include "cluster/master/fencing/missing.h"
#include "cluster/master/fencing/survivor.h"
#include "cluster/master/fencing/witness.h"
#include "protocol/core/survivor.h"
#include "vm/unit/record.h"

#define MARK_PATH VT_EVENTS_DIR "/started-alone"

enum {
	TICK_MS = 2000,
	PROGRAM_MS = 20000,
	MARK_S = 2 * VT_START_ALONE_MAX_S, /* the other host has booted and waited by then */
};

int master_newest_helper_main(const char *unit_dir)
{
	struct vt_unitconf conf;
	struct core_durable d;
	time_t when;
	char **names;
	int count = vt_unit_files(unit_dir, &names);
	bool newest = count > 0;
	for (int i = 0; i < count && newest; i++)
		newest = vt_unitconf_load(&conf, unit_dir, names[i], NULL) == 0 && !conf.drbd &&
			 record_read_as_worker(conf.store, &d, &when) == 0 && core_is_newest(&d);
	if (count >= 0)
		vt_unit_files_free(names, count);
	return !newest;
}

static uint64_t age_s(uint64_t since_ns)
{
	return (vt_boottime_ns() - since_ns) / VT_NS_PER_MS / 1000;
}

/* Under two_node, only wait_for_all keeps a host from having quorum. */
static bool waits(const struct master *m)
{
	return m->ready && !m->quorate && m->timing.two_node && m->nodes.count == 2 &&
	       m->member_nodes == 1;
}

static const char *peer_name(const struct master *m)
{
	return m->nodes.node[m->nodes.node[0].id == m->self_node].name;
}

long master_survivor_left_s(const struct master *m)
{
	const struct master_survivor *s = &m->survivor;
	bool witnesses = m->witness.conf.count > 0 || m->witness.problem[0];
	if (!waits(m) || !s->inspected)
		return -1;
	return core_survivor_left_s(
	    &(struct core_survivor){.after_s = m->host.start_alone_s,
				    .waited_s = age_s(s->waits_ns),
				    .newest = s->newest,
				    .cut_off = witnesses && !master_witness_since(m),
				    .struck = s->struck});
}

static void on_unblocked(struct master *m, void *, int result)
{
	if (result != 0) {
		m->survivor.newest = false;
		master_log_to_units(m, peer_name(m),
				    "this host cannot start alone: writing " MARK_PATH
				    " or running " VT_CMAPCTL
				    " failed (result %d). If %s is off, run `vmtwin lost %s`",
				    result, peer_name(m), peer_name(m));
	}
	master_survivor_start(m);
}

static int make_durable(const char *path, int flags)
{
	int fd = open(path, flags | O_CLOEXEC, 0644);
	if (fd < 0)
		return -errno;
	int rc = 0;
	if (fsync(fd) < 0)
		rc = -errno;
	close(fd);
	return rc;
}

static int mark(struct master_survivor *s)
{
	s->unmarked = false;
	mkdir(VT_EVENTS_DIR, 0755);
	int rc = make_durable(MARK_PATH, O_WRONLY | O_CREAT | O_NOFOLLOW);
	if (rc < 0)
		return rc;
	return make_durable(VT_EVENTS_DIR, O_RDONLY);
}

static void unblock(struct master *m)
{
	const char *argv[] = {VT_CMAPCTL, "-s", "quorum.cancel_wait_for_all", "u8", "1", NULL};
	master_log_to_units(m, peer_name(m),
			    "%s has not come; this host has the newest data, and starts alone once "
			    "%s is fenced",
			    peer_name(m), peer_name(m));
	int rc = mark(&m->survivor);
	if (rc == 0)
		rc = master_job_start(m, argv, PROGRAM_MS, on_unblocked, NULL);
	if (rc < 0)
		on_unblocked(m, NULL, rc);
}

static const char *reason_to_wait(const struct master *m)
{
	if (!m->survivor.newest)
		return "this host may not have the newest data of every unit";
	if (m->survivor.struck)
		return "this host was switched off soon after it last started alone, perhaps by "
		       "the other one";
	return m->host.start_alone_s ? "no witness answers" : "start_alone_after_s = never";
}

static void log_wait(struct master *m)
{
	master_units_load_unstarted(m);
	const char *peer = peer_name(m);
	long left_s = master_survivor_left_s(m);
	if (left_s >= 0)
		master_log_to_units(m, peer,
				    "waiting %ld s more for %s, before this host starts alone",
				    left_s, peer);
	else
		master_log_to_units(m, peer,
				    "waiting for %s, because %s. If %s is lost, make sure that it "
				    "is off, then run `vmtwin lost %s`",
				    peer, reason_to_wait(m), peer, peer);
}

static void on_inspected(struct master *m, void *, int result)
{
	struct master_survivor *s = &m->survivor;
	s->inspected = true;
	s->newest = result == 0;
	s->struck = access(MARK_PATH, F_OK) == 0;
	if (master_survivor_left_s(m) == 0) {
		unblock(m);
		return;
	}
	if (waits(m))
		log_wait(m);
	master_survivor_start(m);
}

static void unmark(struct master_survivor *s)
{
	if (!s->unmarked)
		unlink(MARK_PATH);
	s->unmarked = true;
}

static void on_vote_back(struct master *m, void *, int result)
{
	if (result == 0 && unlink(VT_VOTE_ASIDE) == 0)
		vt_log(VT_NOTICE, NULL, "%s is back: the quorum device's vote counts again",
		       peer_name(m));
}

static void on_vote_set(struct master *m, void *arg, int result)
{
	const char *argv[] = {VT_SYSTEMCTL, "start", "--no-block", "corosync-qdevice", NULL};
	if (result == 0 && access(VT_SYSTEMD_RUNS, F_OK) == 0)
		master_job_start(m, argv, PROGRAM_MS, on_vote_back, NULL);
	else
		on_vote_back(m, arg, result);
}

/* Restores the quorum device's vote. Both hosts together have quorum with or without it. */
static void put_vote_back(struct master *m)
{
	const char *argv[] = {VT_CMAPCTL, "-s", "quorum.device.votes", "u32", "1", NULL};
	if (m->member_nodes > 1 && access(VT_VOTE_ASIDE, F_OK) == 0)
		master_job_start(m, argv, PROGRAM_MS, on_vote_set, NULL);
}

/*
 * A helper reads the stores, because their disks may hang. It runs once early, for the log, and
 * again for the decision.
 */
static void on_tick(void *data)
{
	struct master *m = data;
	struct master_survivor *s = &m->survivor;
	const char *argv[] = {"/proc/self/exe", "--tell-newest", "--unit-dir", m->unit_dir, NULL};
	bool lasts = s->waits_ns && waits(m);
	s->timer = 0;
	s->inspected &= lasts;
	core_seen_since(&s->waits_ns, waits(m), vt_boottime_ns());
	core_seen_since(&s->quorate_ns, m->quorate, vt_boottime_ns());
	if (m->member_nodes > 1 || (s->quorate_ns && age_s(s->quorate_ns) >= MARK_S))
		unmark(s);
	put_vote_back(m);
	bool due = lasts && (!s->inspected || master_survivor_left_s(m) == 0);
	if (!due || master_job_ask(m, argv, PROGRAM_MS, on_inspected, NULL) < 0)
		master_survivor_start(m);
}

void master_survivor_start(struct master *m)
{
	master_timer(m, &m->survivor.timer, TICK_MS, m, on_tick);
}

void master_survivor_stop(struct master *m)
{
	if (m->survivor.quorate_ns)
		unmark(&m->survivor);
}
