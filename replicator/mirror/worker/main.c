// SPDX-License-Identifier: GPL-2.0-or-later
/* vmtwin-worker UNIT: started by vmtwind, serves one unit until it is stopped. */
#include "mirror/worker/worker.h"

#include <errno.h>
#include <fcntl.h>
#include <getopt.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/boot_id.h"
#include "base/mounts/mount.h"
#include "base/paths.h"
#include "protocol/wire/viewmsg.h"
#include "base/text/advice.h"
#include "mirror/path/resync/older_copy.h"

/* Room for all requests that FUSE has under way (512 held writes must not stall reads) and for the
 * stream; memory is used only as far as it is touched. */
#define POOL_BUFFERS 768
#define OPEN_FILES 1048576 /* as many as kernels allow if nobody changed fs.nr_open */
#define OPEN_FILES_SURE 65536
#define RING_ENTRIES 1024

static void leave_error(const char *path, const char *text)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return; /* the log has it */
	ssize_t ignored = write(fd, text, strlen(text));
	(void)ignored;
	close(fd);
}

void worker_die(struct worker *w, const char *fmt, ...)
{
	char text[512];
	va_list ap;
	va_start(ap, fmt);
	vt_vmessage(text, sizeof text, fmt, ap);
	va_end(ap);
	vt_log(VT_ERR, w->conf.name, "%s", text);
	leave_error(w->paths.error, text);
	/* Held writes are never left hanging (TRAPS 19): the end of the process ends the FUSE
	 * connection, and a mount without one helps nobody. */
	if (w->path)
		vt_mount_detach(w->conf.directory, NULL);
	unlink(w->paths.sock);
	unlink(w->paths.ask);
	unlink(w->paths.view);
	exit(1);
}

static void set_paths(struct worker *w, const char *run_dir, const char *log_dir)
{
	struct worker_paths *p = &w->paths;
	const char *name = w->conf.name;
	snprintf(p->sock, sizeof p->sock, "%s/%s.sock", run_dir, name);
	snprintf(p->ask, sizeof p->ask, "%s/%s.%s", run_dir, name, WMSG_ASK_SUFFIX);
	snprintf(p->view, sizeof p->view, "%s/%s.%s", run_dir, name, VIEW_SUFFIX);
	snprintf(p->commits, sizeof p->commits, "%s/commits", run_dir);
	snprintf(p->pid, sizeof p->pid, "%s/%s.pid", run_dir, name);
	snprintf(p->error, sizeof p->error, "%s/%s.error", run_dir, name);
	snprintf(p->unit_log, sizeof p->unit_log, "%s/%s.log", log_dir, name);
	snprintf(p->data, sizeof p->data, "%s/data", w->conf.store);
	snprintf(p->meta, sizeof p->meta, "%s/meta", w->conf.store);
}

/* The pid file's lock is held for life: a free lock proves that the worker is dead. */
static void take_pid_file(struct worker *w)
{
	char text[16];
	int fd = open(w->paths.pid, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		worker_die(w, "unit %s: cannot open %s: %s", w->conf.name, w->paths.pid,
			   strerror(errno));
	/* An agent that checks for a live worker holds the lock for an instant. */
	int tries = 20;
	while (flock(fd, LOCK_EX | LOCK_NB) < 0 && --tries > 0)
		usleep(50000);
	if (tries == 0)
		worker_die(w,
			   "unit %s: another worker of this unit is running on this host (%s is "
			   "locked); stop the unit before starting it again",
			   w->conf.name, w->paths.pid);
	int n = snprintf(text, sizeof text, "%d\n", (int)getpid());
	if (ftruncate(fd, 0) < 0 || pwrite(fd, text, (size_t)n, 0) != n)
		worker_die(w, "unit %s: cannot write %s: %s", w->conf.name, w->paths.pid,
			   strerror(errno));
}

/*
 * Waits for the writes of a killed worker. A hanging disk may still hold them, and would put them
 * over newer ones. The lock lasts as long as the ring, which outlives its process until those
 * writes have ended.
 */
static void await_earlier_writes(struct worker *w)
{
	int fd = open(w->paths.pid, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	int rc;
	if (fd < 0 || fcntl(fd, F_OFD_SETLKW, &(struct flock){.l_type = F_WRLCK}) < 0)
		rc = -errno;
	else
		rc = ring_keep_open(w->ring, fd);
	if (rc < 0)
		worker_die(w, "unit %s: cannot lock %s: %s", w->conf.name, w->paths.pid,
			   strerror(-rc));
	close(fd);
}

/* Opens the metadata. Returns true if one slot was damaged. */
static bool open_metadata(struct worker *w)
{
	struct vt_fail fail = {};
	int damaged = 0;
	if (metafile_open(&w->meta, w->paths.meta, &w->first, &damaged, &fail) < 0)
		worker_die(w, "unit %s: %s", w->conf.name, fail.text);
	if (!damaged)
		return false;
	meta_distrust(&w->first);
	vt_log(VT_WARN, w->conf.name,
	       "one metadata slot in %s was damaged, or a write to it was lost; the newest whole "
	       "one is used, and the other is written anew at the next change. This host waits for "
	       "the other host before its data is used. Check the disk",
	       w->paths.meta);
	return true;
}

/*
 * Opens the map of changes. Returns false if there is no valid one; the next resync then compares
 * everything.
 */
static bool open_changes(struct worker *w, const struct core_durable *durable)
{
	struct vt_fail fail = {};
	int rc = changes_open(&w->changes, w->paths.meta, w->paths.data, durable, &fail);
	if (rc < 0 && durable && durable->map_base)
		vt_log(VT_NOTICE, w->conf.name,
		       "the next resynchronisation compares everything: %s", fail.text);
	return rc >= 0;
}

static void read_boot_id(struct worker *w, uint8_t boot_id[16])
{
	char text[VT_BOOT_ID_TEXT];
	vt_boot_id(text, NULL);
	unsigned digits = 0;
	for (size_t i = 0; text[i] && digits < 32; i++) {
		char digit[2] = {text[i], 0};
		if (!strchr("0123456789abcdef", text[i]))
			continue;
		unsigned v = (unsigned)strtoul(digit, NULL, 16);
		boot_id[digits / 2] = (uint8_t)(digits % 2 ? boot_id[digits / 2] | v : v << 4);
		digits++;
	}
	if (digits != 32)
		worker_die(w, "unit %s: cannot read this boot's id from /proc", w->conf.name);
}

/*
 * A promotion must wait until fencing could have been requested, because each promotion restarts
 * that timer.
 */
static uint32_t promote_wait_ms(uint32_t outdate_timeout_ms)
{
	uint32_t asked_ms = CORE_RECONNECT_MS + outdate_timeout_ms + 1500;
	return asked_ms > WORKER_PROMOTE_WAIT_MS ? asked_ms : WORKER_PROMOTE_WAIT_MS;
}

static void begin_core(struct worker *w)
{
	int slot = vt_unitconf_slot(&w->conf, w->who.self_name);
	if (slot < 0)
		worker_die(w,
			   "unit %s: this host is %s in the cluster, but the unit's file names %s "
			   "and %s; correct `hosts` there",
			   w->conf.name, w->who.self_name, w->conf.hosts[0], w->conf.hosts[1]);
	bool has_map = open_changes(w, &w->first);
	struct core_config config = {
	    .slot = (unsigned)slot,
	    .incarnation = w->core.config.incarnation,
	    .port = w->conf.port,
	    .mode = w->conf.mode,
	    .lease_ms = w->conf.lease_ms,
	    .manual_failover = w->conf.manual_failover,
	    .outdate_timeout_ms = w->conf.outdate_timeout_ms,
	    .promote_wait_ms = promote_wait_ms(w->conf.outdate_timeout_ms),
	    .keeps_maps = w->changes != NULL,
	    .has_map = has_map,
	};
	read_boot_id(w, config.boot_id);
	w->last = w->first;
	core_init(&w->core, &config, &w->first);
	w->map_base = w->core.d.map_base;
}

void worker_open_path(struct worker *w)
{
	struct vt_fail fail = {};
	if (!w->changes) /* an older copy of the data is used again: no map has followed it */
		open_changes(w, NULL);
	struct data_path_config config = {
	    .unit = w->conf.name,
	    .data_dir = w->paths.data,
	    .mount_dir = w->conf.directory,
	    .changes = w->changes,
	};
	w->changes = NULL; /* the data path owns it now */
	struct path_events events = worker_path_events(w);
	if (data_path_open(&w->path, w->ring, w->pool, &config, &events, &fail) < 0)
		worker_die(w, "%s", fail.text);
	stream_set_link(w->path, w->link);
}

void worker_open(struct worker *w)
{
	begin_core(w);
	worker_link_open(w);
	worker_open_path(w);
	w->opened = true;
	worker_views_listen(w);
	worker_log_reason(w, w->first.standing == CORE_SOLO ? CORE_REASON_STARTED_SOLO
							    : CORE_REASON_STARTED);
	worker_tick_start(w);
}

static void usage(void)
{
	fprintf(stderr,
		"usage: vmtwin-worker [--conf-dir DIR] [--run-dir DIR] [--log-dir DIR] UNIT\n"
		"Started by vmtwind; see vmtwin(8).\n");
	exit(64);
}

static void start(struct worker *w, const char *conf_dir, const char *run_dir, const char *log_dir,
		  const char *unit)
{
	struct vt_fail fail = {};
	w->conf_dir = conf_dir;
	snprintf(w->conf.name, sizeof w->conf.name, "%s", unit);
	set_paths(w, run_dir, log_dir);
	if (vt_unitconf_load(&w->conf, conf_dir, unit, &fail) < 0)
		worker_die(w, "unit %s: %s", unit, fail.text);
	set_paths(w, run_dir, log_dir);
	mkdir(log_dir, 0750);
	take_pid_file(w);
	unlink(w->paths.error);
	worker_vmguard_start(w, run_dir);
	int res = ring_open(&w->ring, RING_ENTRIES);
	if (res < 0)
		worker_die(w,
			   "unit %s: io_uring is not available: %s. It needs Linux 5.19 or newer. "
			   "If it is disabled, run `echo kernel.io_uring_disabled=0 "
			   ">/etc/sysctl.d/99-vmtwin.conf && sysctl -p "
			   "/etc/sysctl.d/99-vmtwin.conf`",
			   unit, strerror(-res));
	await_earlier_writes(w);
	bool damaged = open_metadata(w);
	w->pool = pool_create(POOL_BUFFERS);
	if (!w->pool)
		worker_die(w, "unit %s: out of memory", unit);
	w->core.config.incarnation = vt_random_u64() | 1;
	w->started_ns = vt_boottime_ns();
	worker_undo_start(w, damaged);
	worker_master_listen(w);
	worker_ask_listen(w);
}

/* The store keeps descriptors of files that are in use, or not durable yet. */
static void allow_files(void)
{
	const struct rlimit many = {.rlim_cur = OPEN_FILES, .rlim_max = OPEN_FILES},
			    sure = {.rlim_cur = OPEN_FILES_SURE, .rlim_max = OPEN_FILES_SURE};
	if (setrlimit(RLIMIT_NOFILE, &many) != 0)
		setrlimit(RLIMIT_NOFILE, &sure); /* if refused, try a lower limit */
}

/* A write must not wait for swap, and keys and the guest's data must not get there. Pages are
 * locked when they are used first. */
static void lock_memory(const struct worker *w)
{
	if (mlockall(MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT) < 0)
		vt_log(VT_NOTICE, w->conf.name,
		       "the worker's memory cannot be locked: %s. If this host swaps, the VM's "
		       "writes may wait for that. Start vmtwind with LimitMEMLOCK=infinity",
		       strerror(errno));
}

int main(int argc, char **argv)
{
	static struct worker w; /* large, and there is one */
	static const struct option options[] = {
	    {"conf-dir", required_argument, NULL, 'c'},
	    {"run-dir", required_argument, NULL, 'r'},
	    {"log-dir", required_argument, NULL, 'l'},
	    {"vmdown", required_argument, NULL, 'v'},
	    {0},
	};
	const char *conf_dir = VT_UNIT_DIR, *run_dir = VT_RUN_DIR, *log_dir = VT_LOG_DIR;
	int c;
	if (argc > 1 && strcmp(argv[1], WORKER_JOB_OPTION) == 0)
		return worker_undo_job(argc - 2, argv + 2);
	w.vmdown_path = VT_VMDOWN_PATH;
	while ((c = getopt_long(argc, argv, "+", options, NULL)) != -1) {
		if (c == 'c')
			conf_dir = optarg;
		else if (c == 'r')
			run_dir = optarg;
		else if (c == 'l')
			log_dir = optarg;
		else if (c == 'v')
			w.vmdown_path = optarg;
		else
			usage();
	}
	if (argc - optind != 1 || !vt_unit_name_ok(argv[optind]))
		usage();
	vt_log_setup("vmtwin-worker", VT_INFO);
	signal(SIGPIPE, SIG_IGN);
	allow_files();
	umask(077);
	/* no core dump: the link's keys and the guest's data would be in it */
	prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
	prctl(PR_SET_IO_FLUSHER, 1, 0, 0, 0); /* we are below the page cache of our own mount */
	start(&w, conf_dir, run_dir, log_dir, argv[optind]);
	lock_memory(&w);
	int res;
	do {
		res = ring_run(w.ring);
	} while (res >= 0 && worker_undo_exchange(&w));
	if (res < 0)
		worker_die(&w, "unit %s: the I/O ring failed: %s", w.conf.name, strerror(-res));
	link_close(w.link);
	older_copy_end(w.path);
	data_path_close(w.path);
	metafile_close(&w.meta);
	unlink(w.paths.sock);
	unlink(w.paths.ask);
	unlink(w.paths.view);
	vt_log(VT_NOTICE, w.conf.name, "worker ends");
	return 0;
}
