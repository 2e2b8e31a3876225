// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwind's entry point: arguments, the lock that allows one master per host, signals, and the
 * event loop.
 */
#include "cluster/master/errands.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/version.h"
#include "cluster/master/units/attach.h"
#include "cluster/master/membership/cluster.h"
#include "cluster/master/control.h"
#include "cluster/master/fencing/end.h"
#include "cluster/master/fencing/fencer.h"
#include "cluster/master/jobs.h"
#include "cluster/master/master.h"
#include "cluster/master/membership/networks.h"
#include "cluster/master/membership/nodes.h"
#include "cluster/master/membership/pending.h"
#include "cluster/master/queue.h"
#include "cluster/master/units/ready.h"
#include "cluster/master/fencing/self_fence.h"
#include "cluster/master/fencing/survivor.h"
#include "cluster/master/units/unit.h"
#include "cluster/master/membership/versions.h"
#include "cluster/master/fencing/witness.h"
#include "protocol/ipc/server.h"

void master_timer(struct master *m, qb_loop_timer_handle *timer, unsigned ms, void *data,
		  qb_loop_timer_dispatch_fn fn)
{
	master_timer_stop(m, timer);
	qb_loop_timer_add(m->loop, QB_LOOP_MED, (uint64_t)ms * VT_NS_PER_MS, data, fn, timer);
}

void master_timer_stop(struct master *m, qb_loop_timer_handle *timer)
{
	if (*timer)
		qb_loop_timer_del(m->loop, *timer);
	*timer = 0;
}

void master_exit(struct master *m, int code)
{
	if (master_end_reset_if_under_way(m))
		return;
	if (!m->closing)
		m->exit_code = code;
	m->closing = true;
	qb_loop_stop(m->loop);
}

void master_queue_init(struct master_queue *q)
{
	q->first = NULL;
	q->last = &q->first;
	q->count = 0;
}

int master_queue_add(struct master_queue *q, const void *data, size_t len)
{
	struct master_packet *p = malloc(sizeof *p + len);
	if (!p)
		return -ENOMEM;
	p->next = NULL;
	p->len = len;
	memcpy(p->data, data, len);
	*q->last = p;
	q->last = &p->next;
	q->count++;
	return 0;
}

void master_queue_pop(struct master_queue *q)
{
	struct master_packet *p = q->first;
	q->first = p->next;
	if (!q->first)
		q->last = &q->first;
	q->count--;
	free(p);
}

void master_queue_clear(struct master_queue *q)
{
	while (q->first)
		master_queue_pop(q);
}

static int32_t on_child_signal([[maybe_unused]] int32_t signal_number, void *data)
{
	master_reap(data);
	return 0;
}

/*
 * The master does not leave the group cleanly. For the peer, the end of a master is the end of its
 * token (docs/internals/PROTOCOL.md), and only a unit, not its master, announces a clean leave.
 */
static int32_t on_end_signal(int32_t signal_number, void *data)
{
	vt_log(VT_NOTICE, NULL, "ending on signal %d; workers go on", signal_number);
	master_exit(data, 0);
	return 0;
}

static int take_lock(struct master *m)
{
	char path[512], pid[32];
	if (mkdir(m->run_dir, 0700) != 0 && errno != EEXIST) {
		vt_log(VT_ERR, NULL, "%s can't be made: %s", m->run_dir, strerror(errno));
		return -1;
	}
	snprintf(path, sizeof path, "%s/vmtwind.pid", m->run_dir);
	m->lock_fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (m->lock_fd < 0) {
		vt_log(VT_ERR, NULL, "%s can't be opened: %s", path, strerror(errno));
		return -1;
	}
	if (flock(m->lock_fd, LOCK_EX | LOCK_NB) != 0) {
		vt_log(VT_ERR, NULL,
		       "another vmtwind runs on this host (it holds %s); only one may", path);
		return -1;
	}
	int n = snprintf(pid, sizeof pid, "%d\n", (int)getpid());
	if (ftruncate(m->lock_fd, 0) != 0 || write(m->lock_fd, pid, (size_t)n) != n)
		vt_log(VT_WARN, NULL, "%s can't be written: %s", path, strerror(errno));
	return 0;
}

static int usage(FILE *out)
{
	fprintf(out,
		"usage: vmtwind [--foreground] [--run-dir DIR] [--unit-dir DIR] [--worker FILE]\n"
		"               [--host-conf FILE] [--fencewatch FILE] [--witness FILE] [--vmdown "
		"FILE] [--sysrq FILE] [--debug]\n"
		"       vmtwind --version\n"
		"The master of vmtwin, one a host. It stays in the foreground always; systemd "
		"starts\n"
		"it (vmtwind.service). The options after --foreground serve tests.\n");
	return 2;
}

static int parse(struct master *m, int argc, char **argv)
{
	static const struct option options[] = {
	    {"foreground", no_argument, NULL, 'f'},
	    {"run-dir", required_argument, NULL, 'r'},
	    {"unit-dir", required_argument, NULL, 'u'},
	    {"worker", required_argument, NULL, 'w'},
	    {"fencewatch", required_argument, NULL, 'n'},
	    {"vmdown", required_argument, NULL, 'v'},
	    {"host-conf", required_argument, NULL, 'c'},
	    {"witness", required_argument, NULL, 'p'},
	    {"debug", no_argument, NULL, 'd'},
	    {"help", no_argument, NULL, 'h'},
	    {"version", no_argument, NULL, 'V'},
	    {"sysrq", required_argument, NULL, 's'},
	    {"fd", required_argument, NULL, 'F'},
	    {"tell-nodes", no_argument, NULL, 't'},  /* nodes_helper.c */
	    {"tell-newest", no_argument, NULL, 'N'}, /* survivor.c */
	    {0},
	};
	enum vt_level level = VT_INFO;
	for (int c; (c = getopt_long(argc, argv, "h", options, NULL)) != -1;) {
		switch (c) {
		case 'f':
			break;
		case 'r':
			m->run_dir = optarg;
			break;
		case 'u':
			m->unit_dir = optarg;
			break;
		case 'w':
			m->worker_path = optarg;
			break;
		case 'n':
			m->watcher_path = optarg;
			break;
		case 'c':
			m->host_conf = optarg;
			break;
		case 'p':
			m->witness_path = optarg;
			break;
		case 's':
			m->sysrq_path = optarg;
			break;
		case 'v':
			m->vmdown_path = optarg;
			break;
		case 'F':
			m->helper_fd = atoi(optarg);
			break;
		case 't':
			m->is_nodes_helper = true;
			break;
		case 'N':
			m->is_newest_helper = true;
			break;
		case 'h':
			usage(stdout);
			exit(0);
		case 'V':
			puts("vmtwind " VT_VERSION);
			exit(0);
		case 'd':
			level = VT_DEBUG;
			break;
		default:
			return usage(stderr);
		}
	}
	vt_log_setup("vmtwind", level);
	if (optind < argc)
		return usage(stderr);
	return 0;
}

static int run(struct master *m)
{
	struct vt_fail fail = {};
	signal(SIGPIPE, SIG_IGN);
	vt_reset_sigchld();
	m->loop = qb_loop_create(); /* the first one: ipc/server.c relies on libqb's default */
	if (!m->loop) {
		vt_log(VT_ERR, NULL, "no event loop: out of memory");
		return 1;
	}
	qb_loop_signal_add(m->loop, QB_LOOP_HIGH, SIGCHLD, m, on_child_signal, NULL);
	qb_loop_signal_add(m->loop, QB_LOOP_HIGH, SIGTERM, m, on_end_signal, NULL);
	qb_loop_signal_add(m->loop, QB_LOOP_HIGH, SIGINT, m, on_end_signal, NULL);
	if (master_control_open(m, &fail) < 0) {
		vt_log(VT_ERR, NULL, "%s", fail.text);
		return 1;
	}
	vt_log(VT_NOTICE, NULL, "started");
	master_ready_start(m);
	master_disk_start(m);
	master_networks_start(m);
	master_versions_start(m);
	master_units_scan(m);
	master_fence_start(m);
	master_witness_start(m);
	master_end_start(m);
	master_guard_start(m);
	master_share_proofs(m);
	master_cluster_start(m);
	master_pending_start(m);
	master_survivor_start(m);
	master_errands_start(m);
	if (!m->closing)
		qb_loop_run(m->loop);
	/*
	 * The connections to corosync close with the process. Leaving explicitly would block until
	 * there is a ring.
	 */
	master_fence_stop(m);
	master_guard_stop(m);
	master_survivor_stop(m);
	master_witness_stop(m);
	master_ready_stop(m);
	master_versions_forget_newer(m);
	master_nodes_stop(m);
	vt_ipcs_close(m->ipcs);
	return m->exit_code;
}

int main(int argc, char **argv)
{
	static struct master m = {
	    /* large */
	    .run_dir = VT_RUN_DIR,
	    .unit_dir = VT_UNIT_DIR,
	    .host_conf = VT_HOST_CONF,
	    .worker_path = VT_WORKER_PATH,
	    .watcher_path = VT_FENCEWATCH_PATH,
	    .witness_path = VT_WITNESS_PATH,
	    .vmdown_path = VT_VMDOWN_PATH,
	    .sysrq_path = "/proc/sysrq-trigger",
	    .watcher.helper.fd = -1,
	    .witness.prober.fd = -1,
	    .nodes_helper.helper.fd = -1,
	    .helper_fd = -1,
	};
	master_queue_init(&m.group_out);
	int rc = parse(&m, argc, argv);
	if (rc != 0)
		return rc;
	if (m.is_nodes_helper)
		return master_nodes_helper_main(m.helper_fd);
	if (m.is_newest_helper)
		return master_newest_helper_main(m.unit_dir);
	if (geteuid() != 0) {
		vt_log(VT_ERR, NULL, "must run as root");
		return 1;
	}
	if (take_lock(&m) < 0)
		return 1;
	return run(&m);
}
