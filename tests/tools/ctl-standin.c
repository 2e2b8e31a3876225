// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * ctl-standin DIR: answers the control protocol in vmtwind's place, for the agents' contract tests.
 * Its workers are processes called as workers are, that hold the pid file's lock and a FUSE mount
 * which nobody serves; they outlive it, as the real ones do, and answer the agents themselves.
 * Requests are written to DIR/log; DIR/fault, read at each request, holds lines of "COMMAND FAULT":
 *
 *	hang		no answer, ever
 *	slow MS		the answer comes late
 *	again N		-EAGAIN, N times
 *	refuse RC TEXT	that rc with that text
 *	failed TEXT	(monitor) the unit failed
 *	waiting N	(fence) state=waiting N times for one id, then done
 *	state WORD TEXT	that state with that text
 *	nostate		no state in the answer
 *	norc		no rc, but state=done
 *	need MS		(fence-ready) that need_ms
 *
 * What is asked of a worker itself is written there as "worker=UNIT cmd=..."; its faults are lines
 * of "worker-COMMAND FAULT", hang, failed, and
 *
 *	silent MS SPARE	(worker-monitor) it has heard nothing of vmtwind for so long; 1: the other
 *			host holds the same data
 *	old		(worker-start) it is of a release that can't be asked
 *
 * Its cluster has the nodes one, which it is itself, and two; fencing is done at once.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <qb/qbloop.h>

#include "base/mounts/mount.h"
#include "base/paths.h"
#include "base/conf/unitconf.h"
#include "protocol/ipc/server.h"
#include "protocol/wire/wmsg.h"

#define UNITS_MAX 8

struct unit {
	char name[VT_UNIT_NAME_MAX + 1];
	pid_t worker; /* 0: none */
	bool primary;
	struct vt_unitconf conf;
};

struct standin {
	char dir[PATH_MAX - 8]; /* a copy: workers overwrite the arguments */
	long again;		/* how often -EAGAIN was answered in a row */
	long waited;		/* how often "waiting" was answered for fence_id */
	char fence_id[24];
	struct unit *units; /* UNITS_MAX, shared with the workers, which are asked for their role */
};

static void log_request(const struct standin *s, const struct vt_kv *kv)
{
	char path[PATH_MAX];
	const char *key, *value;
	snprintf(path, sizeof path, "%s/log", s->dir);
	FILE *f = fopen(path, "a");
	if (!f)
		return;
	for (size_t pos = 0; vt_kv_next(kv, &pos, &key, &value);)
		fprintf(f, "%s=%s ", key, value);
	fputc('\n', f);
	fclose(f);
}

/* The fault for cmd: its words after the command in out, or false. */
static bool find_fault(const struct standin *s, const char *cmd, char *out, size_t cap)
{
	char path[PATH_MAX], line[256];
	bool found = false;
	snprintf(path, sizeof path, "%s/fault", s->dir);
	FILE *f = fopen(path, "r");
	while (f && !found && fgets(line, sizeof line, f)) {
		size_t n = strlen(cmd);
		line[strcspn(line, "\n")] = '\0';
		found = strncmp(line, cmd, n) == 0 && line[n] == ' ';
		if (found)
			snprintf(out, cap, "%s", line + n + 1);
	}
	if (f)
		fclose(f);
	return found;
}

static struct unit *find_unit(struct standin *s, const char *name)
{
	for (int i = 0; i < UNITS_MAX; i++)
		if (strcmp(s->units[i].name, name) == 0)
			return &s->units[i];
	return NULL;
}

/* ---- the worker ------------------------------------------------------------------------------ */

static char *last_argument; /* of this program: DIR, longer than any unit's name in the tests */

/* Its answer to a monitor, with the fault's words. */
static void tell_state(const struct unit *u, const char *fault, struct vt_kv *reply)
{
	char silent[32] = "1000", spare[2] = "1";
	if (strncmp(fault, "failed ", 7) == 0) {
		vt_kv_add(reply, "failed", "1");
		vt_kv_add(reply, "reason", "%s", fault + 7);
	}
	sscanf(fault, "silent %31s %1s", silent, spare);
	vt_kv_add(reply, "role", "%s", u->primary ? "primary" : "secondary");
	vt_kv_add(reply, "silent-ms", "%s", silent);
	vt_kv_add(reply, "spare", "%s", spare);
	vt_kv_add(reply, "peer", "two");
}

/* Takes one request of an agent and answers it. False: it is to end. */
static bool serve_agent(const struct standin *s, struct unit *u, int listener)
{
	static struct wmsg_msg msg;
	static uint8_t packet[WMSG_PACKET_MAX];
	char name[40], fault[256] = "";
	int fd = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
	ssize_t n = -1;
	if (fd >= 0)
		n = recv(fd, packet, sizeof packet, 0);
	if (n <= 0 || wmsg_decode(&msg, packet, (size_t)n) != 0 || msg.type != WMSG_REQUEST) {
		close(fd);
		return true;
	}
	struct vt_kv seen, *kv = &msg.u.request.kv;
	const char *cmd = vt_kv_get(kv, "cmd");
	snprintf(name, sizeof name, "worker-%.20s", cmd ? cmd : "");
	vt_kv_init(&seen);
	vt_kv_add(&seen, "worker", "%s", u->name);
	vt_kv_add(&seen, "cmd", "%s", cmd ? cmd : "");
	log_request(s, &seen);
	if (find_fault(s, name, fault, sizeof fault) && strcmp(fault, "hang") == 0)
		return true; /* its connection stays open */
	if (strcmp(name, "worker-demote") == 0)
		u->primary = false;
	bool stop = strcmp(name, "worker-stop") == 0;
	vt_kv_init(kv);
	vt_kv_add(kv, "rc", "0");
	if (strcmp(name, "worker-monitor") == 0)
		tell_state(u, fault, kv);
	msg.type = WMSG_REPLY;
	int len = wmsg_encode(&msg, packet);
	if (len < 0 || send(fd, packet, (size_t)len, MSG_NOSIGNAL) != len)
		fprintf(stderr, "ctl-standin: an agent was not answered\n");
	close(fd);
	return !stop;
}

static int listen_to_agents(const struct unit *u)
{
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	snprintf(at.sun_path, sizeof at.sun_path, "%s/%s.%s", VT_RUN_DIR, u->name, WMSG_ASK_SUFFIX);
	unlink(at.sun_path);
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
	if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) != 0 || listen(fd, 4) != 0)
		return -1;
	return fd;
}

/* The lock, the pid, the mount; then agents are answered until SIGTERM. */
static void be_worker(const struct standin *s, struct unit *u, int ready_fd)
{
	char path[PATH_MAX], opts[128];
	sigset_t term;
	sigemptyset(&term);
	sigaddset(&term, SIGTERM);
	sigprocmask(SIG_BLOCK, &term, NULL);
	/* the server's sockets must not live on here: they would look like a server that hangs */
	ready_fd = dup2(ready_fd, 3);
	if (ready_fd != 3 || close_range(4, ~0U, 0) != 0)
		_exit(1);
	prctl(PR_SET_NAME, "vmtwin-worker");
	size_t room = strlen(last_argument) + 1; /* as it is seen from outside */
	memset(last_argument, 0, room);
	snprintf(last_argument, room, "%s", u->name);
	snprintf(path, sizeof path, "%s/%s.pid", VT_RUN_DIR, u->name);
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	int fuse = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	if (fd < 0 || fuse < 0 || flock(fd, LOCK_EX | LOCK_NB) != 0 || ftruncate(fd, 0) != 0 ||
	    dprintf(fd, "%d\n", (int)getpid()) < 0)
		_exit(1);
	snprintf(opts, sizeof opts, "fd=%d,rootmode=40000,user_id=0,group_id=0", fuse);
	if (mount("vmtwin", u->conf.directory, VT_FUSE_SUBTYPE, MS_NOSUID | MS_NODEV, opts) != 0)
		_exit(1);
	if (write(ready_fd, "r", 1) != 1)
		_exit(1);
	close(ready_fd);
	struct pollfd p[2] = {{.fd = signalfd(-1, &term, SFD_CLOEXEC), .events = POLLIN},
			      {.fd = -1, .events = POLLIN}};
	if (!find_fault(s, "worker-start", opts, sizeof opts))
		p[1].fd = listen_to_agents(u);
	while (poll(p, 2, -1) > 0 && !p[0].revents && serve_agent(s, u, p[1].fd))
		;
	umount2(u->conf.directory, MNT_DETACH);
	_exit(0);
}

static int start_worker(const struct standin *s, struct unit *u)
{
	char byte;
	int ready[2];
	if (pipe2(ready, O_CLOEXEC) != 0)
		return -errno;
	pid_t pid = fork();
	if (pid == 0)
		be_worker(s, u, ready[1]);
	close(ready[1]);
	ssize_t n = read(ready[0], &byte, 1);
	close(ready[0]);
	if (pid < 0 || n != 1)
		return -EIO;
	u->worker = pid;
	return 0;
}

static int do_start(struct standin *s, const char *name)
{
	struct unit *u = find_unit(s, name);
	if (!u)
		u = find_unit(s, "");
	if (!u)
		return -ENOSPC;
	if (u->worker && waitpid(u->worker, NULL, WNOHANG) == 0)
		return 0;
	u->worker = 0;
	u->primary = false;
	int rc = vt_unitconf_load(&u->conf, VT_UNIT_DIR, name, NULL);
	if (rc == 0) {
		snprintf(u->name, sizeof u->name, "%s", name);
		rc = start_worker(s, u);
	}
	return rc;
}

static int do_stop(struct unit *u)
{
	if (u->worker) {
		kill(u->worker, SIGTERM);
		waitpid(u->worker, NULL, 0);
	}
	u->worker = 0;
	u->primary = false;
	u->name[0] = '\0';
	return 0;
}

static int handle(struct standin *s, const char *cmd, const char *name, struct vt_kv *reply)
{
	struct unit *u = NULL;
	if (name[0])
		u = find_unit(s, name);
	if (u && u->worker && waitpid(u->worker, NULL, WNOHANG) != 0)
		u->worker = 0;
	bool runs = u && u->worker;
	if (strcmp(cmd, "start") == 0)
		return do_start(s, name);
	if (strcmp(cmd, "monitor") == 0) {
		const char *role = "stopped";
		if (runs)
			role = u->primary ? "primary" : "secondary";
		vt_kv_add(reply, "role", "%s", role);
		return 0;
	}
	if (strcmp(cmd, "stop") == 0) {
		if (!u)
			return -ENOENT;
		return do_stop(u);
	}
	if (!runs)
		return -ENOENT;
	if (strcmp(cmd, "promote") == 0)
		u->primary = true;
	else if (strcmp(cmd, "demote") == 0)
		u->primary = false;
	else if (strcmp(cmd, "fail-held") != 0)
		return -EINVAL;
	return 0;
}

/* The answers about fencing; fault as it was found, or "". The rc, or -1: an answer without one. */
static int fencing(struct standin *s, const char *cmd, const struct vt_kv *kv, char *fault,
		   struct vt_kv *reply)
{
	const char *id = vt_kv_get(kv, "id");
	char *arg = strchr(fault, ' ');
	if (arg)
		*arg++ = '\0';
	if (strcmp(cmd, "fence-ready") == 0) {
		vt_kv_add(reply, "nodes", "one two");
		vt_kv_add(reply, "self", "one");
		vt_kv_add(reply, "need_ms", "%s", strcmp(fault, "need") == 0 && arg ? arg : "2000");
		return 0;
	}
	if (id && strcmp(id, s->fence_id) != 0) {
		snprintf(s->fence_id, sizeof s->fence_id, "%s", id);
		s->waited = 0;
	}
	long left = 0;
	if (strcmp(fault, "waiting") == 0) {
		left = atol(arg ? arg : "0") - s->waited;
		s->waited++;
	}
	if (left > 0) {
		vt_kv_add(reply, "state", "waiting");
		vt_kv_add(reply, "text", "two is not heard, %ld s more", left);
		vt_kv_add(reply, "left_ms", "%ld", left * 500);
	} else if (strcmp(fault, "state") == 0) {
		char *text = arg ? strchr(arg, ' ') : NULL;
		vt_kv_add(reply, "state", "%.*s", arg ? (int)strcspn(arg, " ") : 0, arg ? arg : "");
		vt_kv_add(reply, "text", "%s", text ? text + 1 : "");
	} else if (strcmp(fault, "nostate") != 0) {
		vt_kv_add(reply, "state", strcmp(cmd, "fence") == 0 ? "done" : "on");
		vt_kv_add(reply, "text", "two is as it is");
	}
	return strcmp(fault, "norc") == 0 ? -1 : 0;
}

static void answer(struct vt_ipcs_conn *conn, struct vt_kv *reply, int rc, const char *text)
{
	vt_kv_add(reply, "rc", "%d", rc);
	if (rc != 0)
		vt_kv_add(reply, "text", "%s", text ? text : strerror(-rc));
	vt_ipcs_reply(conn, reply);
}

/* Applies the fault; true if the request has been dealt with. */
static bool apply_fault(struct standin *s, struct vt_ipcs_conn *conn, char *fault,
			struct vt_kv *reply)
{
	char *arg = strchr(fault, ' ');
	if (arg)
		*arg++ = '\0';
	if (strcmp(fault, "hang") == 0)
		return true;
	if (strcmp(fault, "slow") == 0)
		poll(NULL, 0, atoi(arg ? arg : "0"));
	if (strcmp(fault, "again") == 0 && s->again < atol(arg ? arg : "0")) {
		s->again++;
		answer(conn, reply, -EAGAIN, "evidence is lacking that the peer is down");
		return true;
	}
	if (strcmp(fault, "refuse") == 0) {
		char *text = arg ? strchr(arg, ' ') : NULL;
		answer(conn, reply, atoi(arg ? arg : "0"), text ? text + 1 : NULL);
		return true;
	}
	if (strcmp(fault, "failed") == 0) {
		vt_kv_add(reply, "failed", "1");
		vt_kv_add(reply, "reason", "%s", arg ? arg : "");
	}
	return false;
}

static void on_request(void *ctx, struct vt_ipcs_conn *conn, const struct vt_kv *kv)
{
	struct standin *s = ctx;
	struct vt_kv reply;
	char fault[256] = "", words[256];
	const char *cmd = vt_kv_get(kv, "cmd");
	const char *unit = vt_kv_get(kv, "unit");
	vt_kv_init(&reply);
	log_request(s, kv);
	bool faulty = cmd && find_fault(s, cmd, fault, sizeof fault);
	snprintf(words, sizeof words, "%s", fault);
	if (faulty && apply_fault(s, conn, words, &reply))
		return;
	if (cmd && strncmp(cmd, "fence", 5) == 0) {
		if (fencing(s, cmd, kv, fault, &reply) == 0)
			vt_kv_add(&reply, "rc", "0");
		vt_ipcs_reply(conn, &reply);
		return;
	}
	s->again = 0;
	answer(conn, &reply, handle(s, cmd ? cmd : "", unit ? unit : "", &reply), NULL);
}

static void on_closed(void *, struct vt_ipcs_conn *)
{
}

int main(int argc, char **argv)
{
	const struct vt_ipcs_ops ops = {.request = on_request, .closed = on_closed};
	static struct standin s;
	struct vt_fail fail = {.code = 0};
	struct vt_ipcs *ipcs;
	if (argc != 2) {
		fprintf(stderr, "usage: ctl-standin DIR\n");
		return 2;
	}
	snprintf(s.dir, sizeof s.dir, "%s", argv[1]);
	last_argument = argv[1];
	s.units = mmap(NULL, UNITS_MAX * sizeof *s.units, PROT_READ | PROT_WRITE,
		       MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (s.units == MAP_FAILED)
		return 1;
	qb_loop_t *loop = qb_loop_create();
	if (!loop || vt_ipcs_open(&ipcs, VT_RUN_DIR, &ops, &s, &fail) != 0) {
		fprintf(stderr, "ctl-standin: %s\n", fail.text);
		return 1;
	}
	printf("ready\n");
	fflush(stdout);
	qb_loop_run(loop);
	vt_ipcs_close(ipcs);
	return 0;
}
