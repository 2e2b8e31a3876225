// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Ends this host, so that another host can rely on nothing running here any more
 * (docs/reference/FENCING-DETAILS.md). This happens on an order (the fencing of a member), or when
 * the host's proofs of quorum have run out (self_fence.c). The units are killed first, as in a
 * power cut; then the kernel resets the machine.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/close_range.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "base/process/pidfd.h"
#include "base/process/spawn.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/jobs.h"
#include "cluster/master/units/unit.h"
#include "protocol/wire/group.h"

#define MASTER_END_UNITS_MS 1500 /* for units to die; then the host is reset all the same */
#define MASTER_END_POLL_MS 20
#define MASTER_END_SEND_MS 200 /* for the answer to leave the host */
/* if sysrq has not reset the host by then, reboot(2) is called */
#define MASTER_END_ALIVE_MS 5000
#define MASTER_END_LATEST_MS 2500 /* whatever hangs, the reset comes then */

/* ---- the end --------------------------------------------------------------------------------- */

static void kill_worker(const struct master_unit *unit)
{
	if (unit->pidfd >= 0)
		vt_pidfd_signal(unit->pidfd, SIGKILL);
	else if (unit->child > 0)
		kill(unit->child, SIGKILL);
}

static void on_vm_gone(struct master *m, void *, int result)
{
	(void)result; /* the program has logged its own result */
	m->end.vms--;
}

/* The worker is killed first: its exit fails the writes that it held, so that QEMU can die. */
static void kill_units(struct master *m)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next) {
		kill_worker(unit);
		if (!unit->has_conf)
			master_unit_load_conf(unit);
		if (!unit->has_conf)
			continue;
		const char *argv[] = {m->vmdown_path, unit->name, unit->conf.domain, "0", NULL};
		if (master_job_start(m, argv, MASTER_END_UNITS_MS, on_vm_gone, unit) == 0)
			m->end.vms++;
	}
}

static void send_ending(struct master *m, bool able)
{
	struct group_msg msg = {.kind = GROUP_ENDING,
				.u.ending = {.request = m->end.request, .able = able}};
	if (m->end.request)
		master_group_send(m, &msg);
}

static void on_still_alive(void *data)
{
	struct master *m = data;
	m->end.timer = 0;
	vt_log(VT_ERR, NULL, "%s did not %s this host: asking the kernel otherwise", m->sysrq_path,
	       m->end.off ? "switch off" : "reset");
	if (reboot(m->end.off ? RB_POWER_OFF : RB_AUTOBOOT) < 0) {
		vt_log(VT_ERR, NULL, "this host can't end itself: %s; switch it off",
		       strerror(errno));
		send_ending(m, false);
		m->end.under_way = false;
	}
}

static void press(int fd, bool off)
{
	if (fd < 0 || write(fd, off ? "o" : "b", 1) != 1)
		vt_log(VT_ERR, NULL, "the kernel's sysrq can't be written: %s",
		       fd < 0 ? "it could not be opened" : strerror(errno));
}

/*
 * Forks a child that resets the host even if a disk or corosync hangs. The child executes no
 * program and reads no file.
 */
static void reset_at_the_latest(const struct master *m)
{
	if (fork() != 0)
		return;
	uint64_t due_ns = vt_boottime_ns() + MASTER_END_LATEST_MS * VT_NS_PER_MS;
	int fd = dup2(m->end.sysrq_fd, 3);
	close_range(4, ~0U, 0); /* locks and connections are not held on to */
	while (vt_boottime_ns() < due_ns)
		poll(NULL, 0, 50);
	press(fd, m->end.off);
	_exit(0);
}

static void on_reset_due(void *data)
{
	struct master *m = data;
	m->end.timer = 0;
	m->end.pressed = true;
	press(m->end.sysrq_fd, m->end.off);
	master_timer(m, &m->end.timer, MASTER_END_ALIVE_MS, m, on_still_alive);
}

/*
 * The host that gave the order is answered before the reset, because nobody can answer afterwards.
 */
static void on_units_due(void *data)
{
	struct master *m = data;
	bool alive = false;
	m->end.timer = 0;
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		alive |= master_unit_alive(unit);
	if ((alive || m->end.vms > 0) &&
	    vt_boottime_ns() - m->end.begun_ns < MASTER_END_UNITS_MS * VT_NS_PER_MS) {
		master_timer(m, &m->end.timer, MASTER_END_POLL_MS, m, on_units_due);
		return;
	}
	m->end.answer_sent = true;
	send_ending(m, m->end.sysrq_fd >= 0);
	master_timer(m, &m->end.timer, MASTER_END_SEND_MS, m, on_reset_due);
}

void master_end_host(struct master *m, bool off, uint64_t request)
{
	m->end.under_way = true;
	m->end.pressed = m->end.answer_sent = false;
	m->end.off = off;
	m->end.request = request;
	m->end.begun_ns = vt_boottime_ns();
	reset_at_the_latest(m);
	kill_units(m);
	master_timer(m, &m->end.timer, MASTER_END_POLL_MS, m, on_units_due);
}

/* ---- ordered to ------------------------------------------------------------------------------ */

/*
 * If two hosts order each other to end, CPG's message order decides: the host that is ordered first
 * has its own order ignored.
 */
static bool is_doomed(const struct master *m, const struct vt_node *node, uint64_t now)
{
	uint64_t at = m->seen[node - m->nodes.node].doomed_ns;
	return at && now - at < CORE_ORDER_LIMIT_MS * VT_NS_PER_MS;
}

/* The order is between this host and another one, or between two other hosts. */
static bool is_late(const struct master *m, const struct vt_node *sender,
		    const struct vt_node *target, uint64_t now)
{
	return (sender->id != m->self_node &&
		core_order_is_late(&m->seen[sender - m->nodes.node].s, now)) ||
	       (target->id != m->self_node &&
		core_order_is_late(&m->seen[target - m->nodes.node].s, now));
}

void master_end_ordered(struct master *m, uint32_t from, const struct group_msg *msg)
{
	const struct vt_node *sender = vt_nodes_by_id(&m->nodes, from);
	const struct vt_node *target = vt_nodes_by_id(&m->nodes, msg->u.end.node);
	uint64_t now = vt_boottime_ns();
	if (!sender || !target || sender == target)
		return;
	if (is_late(m, sender, target, now)) {
		vt_log(VT_WARN, NULL,
		       "an order of %s to end %s is from before they were apart: ignored",
		       sender->name, target->name);
		return;
	}
	if (is_doomed(m, sender, now)) {
		vt_log(VT_WARN, NULL,
		       "%s wants %s ended, but has been ordered to end itself: passed over",
		       sender->name, target->name);
		return;
	}
	m->seen[target - m->nodes.node].doomed_ns = now;
	if (target->id != m->self_node)
		return;
	if (m->end.under_way) {
		m->end.request = msg->u.end.request;
		if (m->end.answer_sent)
			send_ending(m, m->end.sysrq_fd >= 0);
		return;
	}
	vt_log(VT_ERR, NULL,
	       "%s orders this host to end its VMs and to %s (fencing, fence_vmtwin): doing so",
	       sender->name, msg->u.end.off ? "switch itself off" : "reset itself");
	master_end_host(m, msg->u.end.off, msg->u.end.request);
}

/* ---- the master's life ----------------------------------------------------------------------- */

/* If the master exited now, the ending of the host would not be completed. */
bool master_end_reset_if_under_way(struct master *m)
{
	if (m->end.under_way && !m->end.pressed) {
		master_timer_stop(m, &m->end.timer);
		on_reset_due(m);
	}
	return m->end.under_way;
}

void master_end_start(struct master *m)
{
	m->end.sysrq_fd = open(m->sysrq_path, O_WRONLY | O_CLOEXEC | O_NONBLOCK);
	if (m->end.sysrq_fd < 0)
		vt_log(VT_WARN, NULL,
		       "%s can't be opened (%s): this host can't reset itself when it is fenced",
		       m->sysrq_path, strerror(errno));
	/*
	 * A hanging disk must not keep the host from ending. If locking is refused, that is less
	 * certain.
	 */
	mlockall(MCL_CURRENT | MCL_FUTURE);
}
