// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Manages units and the life cycle of their workers. A worker holds an exclusive lock on
 * RUN/UNIT.pid as long as it lives. It counts as dead only when that lock is free, and only then is
 * its end reported to the peer, because the peer may continue alone on that report
 * (docs/internals/PROTOCOL.md). disk.h describes the one exception.
 */
#include "cluster/master/master.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/reports/attrd.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/control.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/reports/publish.h"
#include "cluster/master/queue.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/units/worker.h"
#include "protocol/wire/group.h"

#define MASTER_DEATH_INTERVAL_MS 50 /* between polls of a dying worker's lock */
#define MASTER_DEATH_TRIES 100	    /* then its requests fail, and polling slows down */

#define RUN_PATH_MAX 512

static void run_path(const struct master_unit *unit, const char *suffix, char *out)
{
	snprintf(out, RUN_PATH_MAX, "%s/%s.%s", unit->m->run_dir, unit->name, suffix);
}

static void remove_run_file(const struct master_unit *unit, const char *suffix)
{
	char path[RUN_PATH_MAX];
	run_path(unit, suffix, path);
	unlink(path);
}

/*
 * Reads a small file's text without trailing white space; empty if there is none. A leading "unit
 * NAME: " is left out: the code that shows the text adds it.
 */
static void read_run_file(const struct master_unit *unit, const char *suffix, char *out, size_t cap)
{
	char path[RUN_PATH_MAX];
	run_path(unit, suffix, path);
	out[0] = '\0';
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	if (fd < 0)
		return;
	ssize_t n = read(fd, out, cap - 1);
	close(fd);
	size_t len = n > 0 ? (size_t)n : 0;
	while (len > 0 && (unsigned char)out[len - 1] <= ' ')
		len--;
	out[len] = '\0';
	char prefix[VT_UNIT_NAME_MAX + 16];
	int n_prefix = snprintf(prefix, sizeof prefix, "unit %s: ", unit->name);
	if (strncmp(out, prefix, (size_t)n_prefix) == 0)
		memmove(out, out + n_prefix, len + 1 - (size_t)n_prefix);
}

/* A master started later must know the resource's name to go on publishing scores. */
static void keep_rsc(const struct master_unit *unit)
{
	char path[RUN_PATH_MAX];
	run_path(unit, "rsc", path);
	int rc =
	    vt_write_file(path, (struct vt_new_file){unit->rsc, strlen(unit->rsc), .mode = 0600});
	if (rc < 0)
		vt_log(VT_WARN, unit->name,
		       "%s can't be written (%s): after a restart of vmtwind scores stay as they "
		       "are until the resource is started again",
		       path, strerror(-rc));
}

struct master_unit *master_unit_find(struct master *m, const char *name)
{
	for (struct master_unit *unit = m->units; unit; unit = unit->next)
		if (strcmp(unit->name, name) == 0)
			return unit;
	return NULL;
}

struct master_unit *master_unit_get(struct master *m, const char *name)
{
	struct master_unit **at =
	    &m->units; /* kept in the order of names: status is read by people */
	while (*at && strcmp((*at)->name, name) < 0)
		at = &(*at)->next;
	if (*at && strcmp((*at)->name, name) == 0)
		return *at;
	if (m->unit_count == VT_UNITS_MAX)
		return NULL;
	struct master_unit *unit = calloc(1, sizeof *unit);
	if (!unit)
		return NULL;
	unit->m = m;
	unit->fd = unit->pidfd = -1;
	snprintf(unit->name, sizeof unit->name, "%s", name);
	master_queue_init(&unit->out);
	read_run_file(unit, "rsc", unit->rsc, sizeof unit->rsc);
	unit->next = *at;
	*at = unit;
	m->unit_count++;
	return unit;
}

bool master_unit_alive(struct master_unit *unit)
{
	char path[RUN_PATH_MAX];
	run_path(unit, "pid", path);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return errno != ENOENT; /* unreadable: never take it for dead */
	bool held = flock(fd, LOCK_SH | LOCK_NB) != 0;
	close(fd);
	return held;
}

void master_unit_load_conf(struct master_unit *unit)
{
	int rc = master_unit_file_read(&unit->file, &unit->m->files, unit->m->unit_dir, unit->name);
	unit->has_conf = rc == 0;
	if (rc == 0)
		unit->conf = unit->file.conf;
	if (rc == 0 && unit->conf_error != 0)
		unit->problem[0] = '\0'; /* the problem was the unit file */
	unit->conf_error = rc;
	if (rc < 0)
		snprintf(unit->problem, sizeof unit->problem, "%s",
			 unit->file.fail.text[0] ? unit->file.fail.text : strerror(-rc));
}

static void announce_end(struct master_unit *unit)
{
	struct group_msg msg = {.kind = GROUP_UNIT_DOWN, .u.incarnation = unit->incarnation};
	memcpy(msg.unit, unit->name, sizeof msg.unit);
	if (unit->incarnation != 0)
		master_group_send(unit->m, &msg);
	unit->incarnation = 0;
	master_timer_stop(unit->m, &unit->disk.consent_timer);
}

static void gone(struct master_unit *unit)
{
	char last_words[256];
	read_run_file(unit, "error", last_words, sizeof last_words);
	if (unit->stopping)
		vt_log(VT_INFO, unit->name, "the worker (pid %d) has stopped", (int)unit->pid);
	else
		vt_log(VT_ERR, unit->name, "the worker (pid %d) died%s%s; see %s/%s.log",
		       (int)unit->pid, last_words[0] ? ": " : "", last_words, VT_LOG_DIR,
		       unit->name);
	announce_end(unit);
	remove_run_file(unit, "sock");
	if (unit->pidfd >= 0)
		close(unit->pidfd);
	unit->pidfd = -1;
	unit->pid = 0;
	unit->peer_node = 0;
	unit->has_status = unit->silent = false;
	unit->state = MASTER_DOWN;
	if (!unit->stopping)
		snprintf(unit->problem, sizeof unit->problem, "the worker died%s%s",
			 last_words[0] ? ": " : "", last_words);
	master_control_gone(unit, unit->problem);
	unit->stopping = false;
	master_publish(unit);
	master_send_status(unit);
}

static bool process_ended(const struct master_unit *unit)
{
	struct pollfd p = {.fd = unit->pidfd, .events = POLLIN};
	return unit->pidfd < 0 || (poll(&p, 1, 0) == 1 && p.revents);
}

/*
 * Finds out whether the worker is dead or only disconnected. Its lock may outlive the process by a
 * moment, while its files are closed.
 */
static void on_poll(void *data)
{
	struct master_unit *unit = data;
	unit->timer = 0;
	/* A pid file that someone has removed does not count as a released lock. */
	if (!master_unit_alive(unit) && process_ended(unit)) {
		gone(unit);
		return;
	}
	if (unit->disk.worker == MASTER_DISMISSED) {
		master_timer(unit->m, &unit->timer, MASTER_DEATH_INTERVAL_MS, unit, on_poll);
		return;
	}
	if (!process_ended(unit)) {
		unit->state = MASTER_SEEKING;
		master_worker_seek(unit, MASTER_CONNECT_INTERVAL_MS);
		return;
	}
	if (++unit->tries == MASTER_DEATH_TRIES) {
		snprintf(unit->problem, sizeof unit->problem,
			 "the worker's process %d ended but something still holds the lock on "
			 "%s/%s.pid: find it with fuser and end it",
			 (int)unit->pid, unit->m->run_dir, unit->name);
		vt_log(VT_ERR, unit->name, "%s", unit->problem);
		master_control_gone(unit, unit->problem);
	}
	master_timer(unit->m, &unit->timer,
		     unit->tries < MASTER_DEATH_TRIES ? MASTER_DEATH_INTERVAL_MS
						      : MASTER_RECONNECT_INTERVAL_MS,
		     unit, on_poll);
}

void master_unit_mark_silent(struct master_unit *unit)
{
	if (unit->silent || unit->state != MASTER_ATTACHED)
		return;
	unit->silent = true;
	snprintf(unit->problem, sizeof unit->problem,
		 "the worker (pid %d) does not answer: it hangs, or its disk does; Pacemaker stops "
		 "the unit here, or end it by hand: kill -9 %d",
		 (int)unit->pid, (int)unit->pid);
	vt_log(VT_ERR, unit->name, "%s", unit->problem);
	master_publish(unit);
	master_send_status(unit);
}

static void no_longer_silent(struct master_unit *unit)
{
	unit->silent = false;
	unit->problem[0] = '\0';
	vt_log(VT_NOTICE, unit->name, "the worker (pid %d) answers again", (int)unit->pid);
	master_publish(unit);
	master_send_status(unit);
}

void master_unit_disconnected(struct master_unit *unit)
{
	master_worker_close(unit);
	unit->state = MASTER_DYING;
	unit->tries = 0;
	on_poll(unit);
}

void master_unit_killed(struct master_unit *unit)
{
	announce_end(unit);
	unit->stopping = true;
	unit->has_status = unit->silent = false;
	master_publish(unit);
	master_send_status(unit);
	master_unit_disconnected(unit);
}

void master_unit_child_ended(struct master_unit *unit, int status)
{
	char text[256];
	pid_t pid = unit->child;
	unit->child = 0;
	if (unit->state != MASTER_STARTING) {
		/*
		 * If the worker is connected, its socket closes after its last messages, and that
		 * is handled then. If it is being sought, check now.
		 */
		if (unit->state == MASTER_SEEKING)
			master_unit_disconnected(unit);
		return;
	}
	master_worker_close(unit);
	unit->state = MASTER_DOWN;
	remove_run_file(unit, "sock");
	read_run_file(unit, "error", text, sizeof text);
	if (text[0])
		snprintf(unit->problem, sizeof unit->problem, "%s", text);
	else
		snprintf(unit->problem, sizeof unit->problem,
			 "the worker (pid %d) ended with %s %d before it was ready; see %s/%s.log",
			 (int)pid, WIFSIGNALED(status) ? "signal" : "status",
			 WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status), VT_LOG_DIR,
			 unit->name);
	vt_log(VT_ERR, unit->name, "the worker did not start: %s", unit->problem);
	master_control_refuse(unit, -EIO, unit->problem);
	master_control_gone(unit, unit->problem);
	master_publish(unit);
}

static int spawn_worker(struct master_unit *unit, struct vt_fail *fail)
{
	struct master *m = unit->m;
	const char *argv[10];
	int n = 0;
	argv[n++] = m->worker_path;
	if (strcmp(m->run_dir, VT_RUN_DIR) != 0) { /* tests */
		argv[n++] = "--run-dir";
		argv[n++] = m->run_dir;
		argv[n++] = "--conf-dir";
		argv[n++] = m->unit_dir;
	}
	if (strcmp(m->vmdown_path, VT_VMDOWN_PATH) != 0) {
		argv[n++] = "--vmdown";
		argv[n++] = m->vmdown_path;
	}
	/*
	 * The name comes last: that is how the agents identify a unit's worker (ra/ocf/worker.h).
	 */
	argv[n++] = unit->name;
	argv[n] = NULL;
	remove_run_file(unit, "sock");
	remove_run_file(unit, "error");
	pid_t pid = vt_spawn(argv, -1, VT_SPAWN_DETACHED);
	if (pid < 0)
		return vt_fail(fail, pid, "unit %s: the worker %s can't be started: %s", unit->name,
			       m->worker_path, strerror(-pid));
	unit->child = pid;
	unit->fresh = true;
	unit->deferred_ns = 0;
	unit->pid = pid;
	unit->stopping = false;
	unit->incarnation = 0;
	unit->state = MASTER_STARTING;
	vt_log(VT_INFO, unit->name, "worker started (pid %d)", (int)pid);
	master_worker_seek(unit, MASTER_CONNECT_INTERVAL_MS);
	return 0;
}

int master_unit_start(struct master_unit *unit, const char *rsc, struct vt_fail *fail)
{
	if (rsc && *rsc && strlen(rsc) < sizeof unit->rsc && strcmp(rsc, unit->rsc) != 0) {
		snprintf(unit->rsc, sizeof unit->rsc, "%s", rsc);
		master_attrd_repeat(&unit->published[MASTER_SCORE]);
		keep_rsc(unit);
	}
	if (unit->state != MASTER_DOWN)
		return 0;
	master_attrd_repeat(
	    &unit->published[MASTER_SCORE]); /* Someone else may have set the score meanwhile. */
	unit->problem[0] = '\0';
	master_unit_files_forget(&unit->m->files); /* the worker reads the file anew too */
	master_unit_load_conf(unit);
	if (!unit->has_conf || master_check_hosts(unit) < 0)
		return vt_fail(fail, -EINVAL, "unit %s: %s", unit->name, unit->problem);
	if (master_unit_alive(unit)) {
		unit->state = MASTER_SEEKING;
		master_worker_seek(unit, 0);
		return 0;
	}
	return spawn_worker(unit, fail);
}

static void greet(struct master_unit *unit, const struct wmsg_hello *hello)
{
	if (unit->state != MASTER_CONNECTED)
		return; /* a second greeting says nothing new */
	if (strcmp(hello->unit, unit->name) != 0) {
		vt_log(VT_ERR, unit->name, "the worker at this unit's socket serves unit %s",
		       hello->unit);
		return; /* the greeting stays overdue: the connection is closed */
	}
	if (unit->pid != (pid_t)hello->pid)
		vt_log(VT_WARN, unit->name, "the worker calls itself pid %u, the kernel says %d",
		       hello->pid, (int)unit->pid);
	master_timer_stop(unit->m, &unit->timer);
	unit->incarnation = hello->incarnation;
	unit->state = MASTER_GREETED;
	vt_log(VT_INFO, unit->name, "connected to the worker (pid %d, incarnation %016llx)",
	       (int)unit->pid, (unsigned long long)unit->incarnation);
	master_attach(unit);
}

static void multicast(struct master_unit *unit, const struct wmsg_cpg *send)
{
	struct group_msg msg = {.kind = GROUP_UNIT_MESSAGE};
	memcpy(msg.unit, unit->name, sizeof msg.unit);
	msg.u.message.len = send->len;
	memcpy(msg.u.message.payload, send->payload, send->len);
	master_group_send(unit->m, &msg);
}

void master_unit_message(struct master_unit *unit, struct wmsg_msg *msg)
{
	if (unit->silent)
		no_longer_silent(unit);
	switch (msg->type) {
	case WMSG_HELLO:
		greet(unit, &msg->u.hello);
		break;
	case WMSG_SEND:
		master_disk_inspect_message(unit, &msg->u.cpg, true);
		multicast(unit, &msg->u.cpg);
		break;
	case WMSG_REPLY:
		master_control_reply(unit, &msg->u.request);
		break;
	case WMSG_STATUS:
		unit->status = msg->u.status;
		unit->has_status = true;
		master_publish(unit);
		master_send_status(unit);
		break;
	case WMSG_ASK_FENCE_STATE:
		master_fence_ask(unit->m);
		break;
	case WMSG_FENCE_PEER:
		master_fence_peer(unit, msg->u.text.text);
		break;
	default:
		vt_log(VT_WARN, unit->name, "the worker sent message %d, which is for workers",
		       (int)msg->type);
	}
}

/* Returns the unit that a file NAME.suffix in the run directory belongs to, or NULL. */
static struct master_unit *unit_of_file(struct master *m, const char *file)
{
	static const char *const suffixes[] = {".sock", ".pid", ".rsc"};
	char name[VT_UNIT_NAME_MAX + 1];
	const char *dot = strrchr(file, '.');
	if (!dot || dot == file || (size_t)(dot - file) >= sizeof name)
		return NULL;
	for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
		if (strcmp(dot, suffixes[i]) != 0)
			continue;
		snprintf(name, sizeof name, "%.*s", (int)(dot - file), file);
		if (!vt_unit_name_ok(name) || strcmp(file, "vmtwind.pid") == 0)
			return NULL;
		return master_unit_get(m, name);
	}
	return NULL;
}

void master_units_scan(struct master *m)
{
	VT_DIR_EACH (e, m->run_dir) {
		struct master_unit *unit = unit_of_file(m, e.name);
		if (!unit || unit->state != MASTER_DOWN)
			continue;
		if (master_unit_alive(unit)) {
			unit->state = MASTER_SEEKING;
			master_worker_seek(unit, 0);
		} else {
			remove_run_file(unit, "sock");
			master_publish(
			    unit); /* What an earlier master has published is no longer true. */
		}
	}
}
