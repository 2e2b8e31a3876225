// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/vmguard/guard.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/conf/timing.h"
#include "base/process/pidfd.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/ready/pause.h"
#include "base/marks/vmguard.h"
#include "protocol/core/permit.h"
#include "vm/running/qemu_proc.h"

/* Others may send SIGCONT, so the signal that pauses the guest is repeated. */
#define HOLD_AGAIN_MS 100
#define NS_PER_S (1000 * VT_NS_PER_MS)

struct guard {
	struct guard_config config; /* worker_fd is -1 once the worker has ended */
	struct core_permit permit;
	_Atomic uint64_t *last_proof_ns; /* NULL: only the worker renews the permit */
	int timer_fd, hold_fd;

	pid_t qemu; /* 0: none is known */
	int qemu_fd;
	enum core_guest_order done; /* what this QEMU was ordered last */
	pid_t judge;		    /* the child that finds out whether the pause is safe; or 0 */
};

/* ---- what may block -------------------------------------------------------------------------- */

/* The child keeps no descriptor, or a blocked one would keep the lock and the worker's socket. */
static pid_t fork_detached(void)
{
	pid_t pid = fork();
	if (pid == 0)
		close_range(STDERR_FILENO + 1, ~0U, 0);
	return pid;
}

static void log_in_child(const struct guard *g, const char *what)
{
	if (fork_detached() != 0)
		return;
	vt_log(VT_WARN, g->config.unit, "domain %s %s", g->config.domain, what);
	_exit(0);
}

static void start_judge(struct guard *g)
{
	const struct guard_config *c = &g->config;
	const char *const program = VT_VMPAUSE_PATH;
	pid_t pid = fork_detached();
	if (pid == 0) {
		execv(program, (char *const *)ARGV(program, VT_PAUSE_JUDGE, c->unit, c->domain,
						   c->directory));
		_exit(127);
	}
	g->judge = MAX(pid, 0);
}

/* Collects the children. Returns true if the judge has found that the pause is not safe. */
static bool pause_is_refused(struct guard *g)
{
	bool refused = false;
	int status;
	for (pid_t pid; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
		if (pid != g->judge)
			continue;
		refused = WIFEXITED(status) && WEXITSTATUS(status) == VT_PAUSE_UNSAFE;
		g->judge = 0;
	}
	return refused;
}

/* ---- QEMU ------------------------------------------------------------------------------------ */

static void record_order(struct guard *g, enum core_guest_order order)
{
	g->done = order;
	g->judge = 0;
	vt_vmguard_show_hold(g->hold_fd, order == CORE_GUEST_PAUSES);
}

static void forget_ended_qemu(struct guard *g)
{
	struct pollfd ended = {.fd = g->qemu_fd, .events = POLLIN};
	if (!g->qemu || poll(&ended, 1, 0) != 1)
		return;
	close(g->qemu_fd);
	g->qemu = 0;
	g->qemu_fd = -1;
	record_order(g, CORE_GUEST_RUNS);
}

/*
 * QEMU is found long before it is needed: reading its command line may wait for a thread that waits
 * for the disk.
 */
static void find_qemu(struct guard *g)
{
	if (g->qemu)
		return;
	pid_t pid = qemu_proc_find(g->config.domain);
	if (pid <= 0)
		return;
	int fd = vt_pidfd_open(pid);
	if (fd < 0)
		return;
	if (qemu_proc_find(g->config.domain) != pid) { /* the number is another process's by now */
		close(fd);
		return;
	}
	g->qemu = pid;
	g->qemu_fd = fd;
}

static void pause_guest(struct guard *g)
{
	qemu_proc_stop(g->qemu);
	if (g->done == CORE_GUEST_PAUSES)
		return;
	record_order(g, CORE_GUEST_PAUSES);
	if (g->permit.kind == CORE_PERMIT_PAUSED) /* the worker has acted, as it should */
		return;
	log_in_child(g, "is paused: this host's lease is over, and the worker does not act");
	start_judge(g);
}

static void end_guest(struct guard *g)
{
	vt_pidfd_signal(g->qemu_fd, SIGKILL);
	record_order(g, CORE_GUEST_ENDS);
	log_in_child(g, "is killed: this host's lease is over, and the guest cannot go on later");
}

static void resume_guest(struct guard *g)
{
	vt_pidfd_signal(g->qemu_fd, SIGCONT);
	record_order(g, CORE_GUEST_RUNS);
}

static void enforce_permit(struct guard *g, uint64_t now_ns)
{
	bool refused = pause_is_refused(g);
	if (!g->qemu || g->done == CORE_GUEST_ENDS)
		return;
	bool is_held = g->done == CORE_GUEST_PAUSES;
	enum core_guest_order order = core_permit_order(&g->permit, is_held, now_ns);
	if (order == CORE_GUEST_ENDS || (order == CORE_GUEST_PAUSES && refused))
		end_guest(g);
	else if (order == CORE_GUEST_PAUSES)
		pause_guest(g);
	else if (is_held)
		resume_guest(g);
}

/* ---- the worker and the master --------------------------------------------------------------- */

/* A QEMU that starts later belongs to the next worker, which has a guard of its own. */
static void on_worker_ended(struct guard *g)
{
	close(g->config.worker_fd);
	g->config.worker_fd = -1;
	if (g->permit.kind != CORE_PERMIT_NO_GUEST)
		find_qemu(g);
	core_permit_orphan(&g->permit, vt_boottime_ns());
}

static void read_permits(struct guard *g)
{
	struct core_permit next;
	while (g->config.worker_fd >= 0) {
		ssize_t n = recv(g->config.worker_fd, &next, sizeof next, MSG_DONTWAIT | MSG_TRUNC);
		if (n < 0 && (errno == EAGAIN || errno == EINTR))
			return;
		if (n <= 0)
			on_worker_ended(g);
		else if (n == sizeof next && next.kind < CORE_PERMIT_KINDS)
			core_permit_replace(&g->permit, &next);
	}
}

/* ---- the loop -------------------------------------------------------------------------------- */

static bool has_deadline(const struct guard *g)
{
	return core_permit_deadline_ns(&g->permit) != CORE_PERMIT_FOR_EVER;
}

/* Returns 0 if only the worker can change anything. */
static uint64_t next_check_ns(const struct guard *g, uint64_t now_ns)
{
	if (!has_deadline(g))
		return 0;
	uint64_t deadline_ns = core_permit_deadline_ns(&g->permit);
	if (deadline_ns <= now_ns)
		return now_ns + HOLD_AGAIN_MS * VT_NS_PER_MS;
	return MIN(deadline_ns, now_ns + VT_PROOF_INTERVAL_MS * VT_NS_PER_MS);
}

/* Unlike the timeout of poll(), this timer also runs while the host is suspended. */
static void sleep_until(const struct guard *g, uint64_t ns)
{
	const struct itimerspec due = {
	    .it_value = {.tv_sec = (time_t)(ns / NS_PER_S), .tv_nsec = (long)(ns % NS_PER_S)}};
	struct pollfd fds[] = {
	    {.fd = g->timer_fd, .events = POLLIN},
	    {.fd = g->config.worker_fd, .events = POLLIN},
	    {.fd = g->qemu_fd, .events = POLLIN},
	};
	timerfd_settime(g->timer_fd, TFD_TIMER_ABSTIME, &due, NULL);
	poll(fds, sizeof fds / sizeof *fds, -1);
}

static int open_guard(struct guard *g)
{
	const struct guard_config *c = &g->config;
	vt_reset_sigchld();
	g->timer_fd = timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC);
	if (g->timer_fd < 0) {
		int error = errno;
		vt_log(VT_ERR, c->unit, "the guard cannot make its timer: %s", strerror(error));
		return -error;
	}
	g->last_proof_ns = vt_proof_map(c->run_dir);
	if (!g->last_proof_ns)
		vt_log(VT_WARN, c->unit,
		       "the guard cannot read the proofs of quorum in %s: %s. If the worker is "
		       "blocked for longer than the lease, the VM is paused",
		       c->run_dir, strerror(errno));
	g->hold_fd = vt_vmguard_open(c->run_dir, c->unit); /* only for others to see */
	return 0;
}

int guard_guest(const struct guard_config *config)
{
	struct guard g = {.config = *config, .qemu_fd = -1};
	int rc = open_guard(&g);
	if (rc < 0)
		return rc;
	for (;;) {
		/* The clock is read first, so that a delay here cannot end a renewed lease. */
		uint64_t now_ns = vt_boottime_ns();
		forget_ended_qemu(&g);
		read_permits(&g);
		if (g.last_proof_ns)
			core_permit_prove(&g.permit, atomic_load(g.last_proof_ns));
		bool has_worker = g.config.worker_fd >= 0;
		if (has_worker && has_deadline(&g))
			find_qemu(&g);
		enforce_permit(&g, now_ns);
		if (!has_worker && (!g.qemu || g.done == CORE_GUEST_ENDS || !has_deadline(&g)))
			return 0;
		sleep_until(&g, next_check_ns(&g, now_ns));
	}
}
