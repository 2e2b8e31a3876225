// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/qemu_proc.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/process/pidfd.h"

#define PID_DIR "/run/libvirt/qemu"
#define CMDLINE_MAX 65536

static ssize_t read_file(const char *path, char *out, size_t cap)
{
	size_t len = 0;
	ssize_t n = 0;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	while (len + 1 < cap && (n = read(fd, out + len, cap - 1 - len)) > 0)
		len += (size_t)n;
	int err = errno;
	close(fd);
	out[len] = '\0';
	return n < 0 ? -err : (ssize_t)len;
}

/*
 * Returns true if the value of a QEMU option is exactly text. In an option, a comma of the text is
 * written twice, and a single comma ends the value.
 */
static bool value_is(const char *value, const char *text)
{
	for (; *text; text++, value++)
		if (*value != *text || (*text == ',' && *++value != ','))
			return false;
	return *value == '\0' || (value[0] == ',' && value[1] != ',');
}

bool qemu_proc_cmdline_matches(const char *cmdline, size_t len, const char *domain)
{
	const char *before = "";
	for (size_t at = 0; at < len; at += strlen(cmdline + at) + 1) {
		const char *arg = cmdline + at;
		if (strcmp(before, "-name") == 0 && strncmp(arg, "guest=", 6) == 0 &&
		    value_is(arg + 6, domain))
			return true;
		before = arg;
	}
	return false;
}

/* Returns 1 if pid is a QEMU of the domain, 0 if it is not or is gone, or a negative errno. */
static int is_qemu_of(pid_t pid, const char *domain)
{
	char path[64];
	snprintf(path, sizeof path, "/proc/%d/cmdline", (int)pid);
	char *cmdline = malloc(CMDLINE_MAX);
	if (!cmdline)
		return -ENOMEM;
	ssize_t len = read_file(path, cmdline, CMDLINE_MAX);
	int rc = len > 0 ? qemu_proc_cmdline_matches(cmdline, (size_t)len, domain) : 0;
	if (len == 0 && kill(pid, 0) == 0)
		rc = -EAGAIN; /* a zombie, or a process in the middle of its exit: still there */
	free(cmdline);
	return len < 0 && len != -ENOENT && len != -ESRCH ? (int)len : rc;
}

bool qemu_proc_pid_file(const char *domain, char *out, size_t cap)
{
	static const char special[] = "&<>\"'";
	static const char *const entity[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"};
	size_t len = (size_t)snprintf(out, cap, PID_DIR "/");
	for (const char *c = domain; *c && len < cap; c++) {
		const char *found = strchr(special, *c);
		len += (size_t)snprintf(out + len, cap - len, "%s",
					found ? entity[found - special] : (char[]){*c, '\0'});
	}
	return !strchr(domain, '/') && len < cap &&
	       (size_t)snprintf(out + len, cap - len, ".pid") < cap - len;
}

pid_t qemu_proc_find(const char *domain)
{
	char path[QEMU_PID_FILE_MAX], text[32];
	if (!qemu_proc_pid_file(domain, path, sizeof path))
		return -EINVAL;
	ssize_t n = read_file(path, text, sizeof text);
	if (n == -ENOENT)
		return 0;
	if (n < 0)
		return (pid_t)n;
	long pid = strtol(text, NULL, 10);
	if (pid <= 1 || pid > 0x7fffffff)
		return 0;
	int rc = is_qemu_of((pid_t)pid, domain);
	return rc == 1 ? (pid_t)pid : rc;
}

static bool ended(int pidfd, int limit_ms)
{
	struct pollfd p = {.fd = pidfd, .events = POLLIN};
	return poll(&p, 1, limit_ms) == 1;
}

static int end(const char *domain, int gentle_ms, int limit_ms, struct vt_fail *fail)
{
	pid_t pid = qemu_proc_find(domain);
	if (pid < 0)
		return vt_fail(fail, pid, "can't tell whether QEMU of domain %s runs: %s", domain,
			       strerror(-pid));
	if (pid == 0)
		return 0;
	int pidfd = vt_pidfd_open(pid);
	if (pidfd < 0 && errno == ESRCH)
		return 0;
	if (pidfd < 0)
		return vt_fail(fail, -errno, "pidfd_open: %s", strerror(errno));
	int rc = 0;
	if (is_qemu_of(pid, domain) == 1) { /* checked again, in case the pid was reused */
		if (gentle_ms > 0)
			vt_pidfd_signal(pidfd, SIGTERM);
		if (gentle_ms == 0 || !ended(pidfd, gentle_ms)) {
			vt_pidfd_signal(pidfd, SIGKILL);
			if (!ended(pidfd, limit_ms - gentle_ms))
				rc = vt_fail(fail, -ETIMEDOUT,
					     "QEMU of domain %s (pid %d) does not die within %d ms",
					     domain, (int)pid, limit_ms);
		}
	}
	close(pidfd);
	return rc;
}

int qemu_proc_end(const char *domain, int limit_ms, struct vt_fail *fail)
{
	return end(domain, limit_ms / 2, limit_ms, fail);
}

int qemu_proc_kill(const char *domain, int limit_ms, struct vt_fail *fail)
{
	return end(domain, 0, limit_ms, fail);
}

/* The kernel gives a process's signal to one thread, and that may be waiting for a held write. */
int qemu_proc_stop(pid_t pid)
{
	char path[64];
	int rc = 0;
	snprintf(path, sizeof path, "/proc/%d/task", (int)pid);
	VT_DIR_EACH_AT (e, AT_FDCWD, path, &rc)
		if (tgkill(pid, atoi(e.name), SIGSTOP) < 0 && errno != ESRCH)
			rc = -errno;
	return rc;
}

/* The mode of a link in /proc/PID/fd shows how the file is open. */
bool qemu_proc_writes_to(const char *domain, const char *path)
{
	char descriptors[32];
	struct stat st;
	snprintf(descriptors, sizeof descriptors, "/proc/%d/fd", (int)qemu_proc_find(domain));
	VT_DIR_EACH (e, descriptors) {
		char link[PATH_MAX] = "";
		if (readlinkat(e.dir, e.name, link, sizeof link - 1) > 0 &&
		    strcmp(link, path) == 0 &&
		    fstatat(e.dir, e.name, &st, AT_SYMLINK_NOFOLLOW) == 0 && (st.st_mode & S_IWUSR))
			return true;
	}
	return false;
}
