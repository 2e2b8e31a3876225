// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/ocf/worker.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/paths.h"
#include "base/process/pidfd.h"
#include "base/text/shell.h"
#include "ra/ocf/ocf.h"

#define POLL_MS 50
#define WORKER_NAME "vmtwin-worker" /* as /proc/PID/comm shows it */
/*
 * The workers that one unit can have at once: the real one, and those that find it running and
 * exit.
 */
#define WORKERS_MAX 4
#define CMDLINE_MAX 4096
#define ENDING_TRIES 20 /* checks, POLL_MS apart, of a worker that is exiting */

/* ---- the lock on the pid file ---------------------------------------------------------------- */

/* Returns 1 if the pid file is locked, 0 if it is not or is missing, or a negative errno. */
static int pid_file_locked(const char *unit)
{
	char path[512];
	snprintf(path, sizeof path, "%s/%s.pid", VT_RUN_DIR, unit);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return errno == ENOENT ? 0 : -errno;
	int rc = 0;
	if (flock(fd, LOCK_SH | LOCK_NB) != 0)
		rc = errno == EWOULDBLOCK ? 1 : -errno;
	close(fd);
	return rc;
}

/* ---- the process ----------------------------------------------------------------------------- */

/*
 * Returns 0 if err means that the process has ended meanwhile. Otherwise its state is unknown, and
 * the result is -err.
 */
static int unless_gone(int err)
{
	return err == ENOENT || err == ESRCH ? 0 : -err;
}

/* Reads a file of /proc/PID as a string. Returns its length, or unless_gone() of the error. */
static ssize_t slurp(int process, const char *name, char *out, size_t cap)
{
	int fd = openat(process, name, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return unless_gone(errno);
	ssize_t n = read(fd, out, cap - 1);
	int err = errno;
	close(fd);
	if (n < 0)
		return unless_gone(err);
	out[n] = '\0';
	return n;
}

/* Returns the last argument, which is the unit in "vmtwin-worker [OPTIONS] UNIT". */
static const char *last_word(const char *cmdline, ssize_t len)
{
	const char *last = "";
	for (ssize_t at = 0; at < len; at += (ssize_t)strlen(cmdline + at) + 1)
		if (cmdline[at])
			last = cmdline + at;
	return last;
}

/*
 * A process whose memory is gone is exiting, but it may still write until its last thread has
 * ended. Returns 0 if it has ended, -EBUSY if not yet, or another negative errno.
 */
static int half_gone(int process)
{
	char text[512] = "", state = 0;
	long threads = 0;
	ssize_t n = slurp(process, "stat", text, sizeof text);
	const char *after = n > 0 ? strrchr(text, ')') : NULL; /* proc(5) */
	if (n <= 0)
		return (int)n;
	if (!after ||
	    sscanf(after,
		   ") %c %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %*s %ld",
		   &state, &threads) != 2)
		return -EBADMSG;
	return (state == 'Z' || state == 'X') && threads <= 1 ? 0 : -EBUSY;
}

/*
 * Returns 1 if the process belongs to this host, 0 if it belongs to a container with its own
 * processes or its own files, or a negative errno.
 */
static int is_of_this_host(int process)
{
	char ours[64] = "", its[64] = "";
	struct stat our_root, its_root;
	if (readlink("/proc/self/ns/pid", ours, sizeof ours - 1) < 0 || stat("/", &our_root) != 0)
		return -errno;
	if (readlinkat(process, "ns/pid", its, sizeof its - 1) < 0 ||
	    fstatat(process, "root", &its_root, 0) != 0)
		return unless_gone(errno);
	return strcmp(ours, its) == 0 && our_root.st_dev == its_root.st_dev &&
	       our_root.st_ino == its_root.st_ino;
}

/*
 * Returns 1 if the process is the unit's worker, 0 if it is not or has ended, or a negative errno.
 */
static int is_worker_of(const char *unit, int process)
{
	char name[32] = "", cmdline[CMDLINE_MAX] = "";
	struct stat st;
	ssize_t n = slurp(process, "comm", name, sizeof name);
	if (n <= 0)
		return (int)n;
	if (strcmp(name, WORKER_NAME "\n") != 0)
		return 0;
	n = slurp(process, "cmdline", cmdline, sizeof cmdline);
	if (n < 0)
		return (int)n;
	if (n == 0)
		return half_gone(process);
	if (strcmp(last_word(cmdline, n), unit) != 0)
		return 0;
	if (fstat(process, &st) != 0)
		return unless_gone(errno);
	if (st.st_uid != 0)
		return 0;
	return is_of_this_host(process);
}

/* Returns the result of is_worker_of() for the process with this pid. */
static int is_worker_pid(const char *unit, int proc, const char *pid)
{
	int process = openat(proc, pid, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (process < 0)
		return unless_gone(errno);
	int rc = is_worker_of(unit, process);
	close(process);
	return rc;
}

/*
 * Returns a pidfd if the process is the unit's worker, -ESRCH if it is not, or another negative
 * errno. The process is checked again after opening, because its pid may have been reused.
 */
static int open_if_worker(const char *unit, int proc, const char *pid)
{
	int is = is_worker_pid(unit, proc, pid);
	if (is <= 0)
		return is < 0 ? is : -ESRCH;
	int pidfd = vt_pidfd_open((pid_t)strtol(pid, NULL, 10));
	if (pidfd < 0)
		return -errno;
	is = is_worker_pid(unit, proc, pid);
	if (is > 0)
		return pidfd;
	close(pidfd);
	return is < 0 ? is : -ESRCH;
}

static int scan_all_processes(const char *unit)
{
	int found = -ESRCH;
	VT_DIR_EACH_AT (e, AT_FDCWD, "/proc", &found) {
		if (e.name[0] < '1' || e.name[0] > '9')
			continue;
		found = open_if_worker(unit, e.dir, e.name);
		if (found != -ESRCH)
			break;
	}
	return found;
}

/*
 * Returns a pidfd of a worker of the unit, -ESRCH if there is none, or another negative errno if
 * that is unknown. An exiting worker no longer shows its unit, so it is given a moment to end.
 */
static int find_worker(const char *unit)
{
	int found = -EBUSY;
	for (int i = 0; i < ENDING_TRIES && found == -EBUSY; i++) {
		if (i > 0)
			poll(NULL, 0, POLL_MS);
		found = scan_all_processes(unit);
	}
	return found;
}

int worker_alive(const char *unit)
{
	int held = pid_file_locked(unit);
	if (held != 0)
		return held;
	int pidfd = find_worker(unit);
	if (pidfd == -ESRCH)
		return 0;
	if (pidfd < 0)
		return pidfd;
	close(pidfd);
	return 1;
}

static int kill_one(int pidfd, uint64_t end_ns, int limit_ms, struct vt_fail *fail)
{
	struct pollfd p = {.fd = pidfd, .events = POLLIN};
	if (vt_pidfd_signal(pidfd, SIGKILL) != 0 && errno != ESRCH)
		return vt_fail(fail, -errno, "can't kill its worker: %s", strerror(errno));
	if (poll(&p, 1, vt_ms_until(end_ns)) != 1)
		return vt_fail(fail, -ETIMEDOUT,
			       "its worker has not ended within %d ms after SIGKILL", limit_ms);
	return 0;
}

int worker_kill(const char *unit, int limit_ms, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	int pidfd = -ESRCH;
	for (int i = 0; i < WORKERS_MAX; i++) {
		pidfd = find_worker(unit);
		if (pidfd < 0)
			break;
		int rc = kill_one(pidfd, end_ns, limit_ms, fail);
		close(pidfd);
		if (rc != 0)
			return rc;
	}
	if (pidfd >= 0)
		return vt_fail(fail, -EBUSY, "its workers are started again and again");
	if (pidfd != -ESRCH)
		return vt_fail(fail, pidfd, "can't look for its worker: %s", strerror(-pidfd));
	int held = pid_file_locked(unit);
	if (held < 0)
		return vt_fail(fail, held, "can't look at %s/%s.pid: %s", VT_RUN_DIR, unit,
			       strerror(-held));
	if (held != 0)
		return vt_fail(fail, -EBUSY,
			       "%s/%s.pid is locked by a process that is not its worker (see: %s)",
			       VT_RUN_DIR, unit,
			       VT_SHELL("fuser", "-v", VT_WORD("%s/%s.pid", VT_RUN_DIR, unit)));
	return 0;
}

int worker_wait_gone(const char *unit, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	for (;;) {
		int alive = worker_alive(unit);
		if (alive <= 0)
			return alive;
		if (vt_boottime_ns() >= end_ns)
			return -ETIMEDOUT;
		poll(NULL, 0, POLL_MS);
	}
}
