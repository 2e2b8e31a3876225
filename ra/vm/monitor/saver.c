// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/monitor/saver.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/inotify.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/pidfd.h"
#include "vm/files/file.h"
#include "ra/vm/definition/follow.h"
#include "ra/vm/definition/settle.h"
#include "ra/vm/storage/states.h"
#include "vm/running/qemu_proc.h"

#define TURN_MS 20	       /* between two tries to take the lock */
#define SETTLE_MS 500	       /* libvirt needs no longer to finish a change */
#define FOLLOW_MS 15000	       /* for saving: as long as a monitor has */
#ifndef LOG_END_AFTER_MS       /* tests wait less */
#define LOG_END_AFTER_MS 20000 /* twice the time from one monitor to the next */
#endif
/* The lowest number for descriptors that outlive the monitor, which has fewer open. */
#define KEPT_FD 64

enum place { DEFINITIONS, STATUS, SNAPSHOT_DIRS, CHECKPOINT_DIRS, SNAPSHOTS, CHECKPOINTS, PLACES };

/* New images in the unit's directory: a backup job's, a copy's, or a snapshot's that libvirt is
 * just making. */
#define IMAGES (IN_CREATE | IN_MOVED_TO | IN_DELETE)

struct saver {
	struct vm *vm;
	int pidfd;   /* QEMU */
	int changes; /* inotify */
	int place[PLACES];
	int state[VM_STATES_MAX];
	int images; /* the unit's directory */
};

/* ---- one after the other --------------------------------------------------------------------- */

/*
 * The saver's messages wait in this file for the next monitor. The file's lock lets one process at
 * a time save.
 */
static int open_message_file(const struct vm *vm, int flags)
{
	char path[sizeof VT_RUN_DIR + sizeof vm->domain + 16];
	if (snprintf(path, sizeof path, "%s/%s.follow", VT_RUN_DIR, vm->domain) >= (int)sizeof path)
		return -1;
	mkdir(VT_RUN_DIR, 0700);
	return open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
}

static void pass_on(int fd)
{
	char text[4096];
	ssize_t n;
	struct stat mine, message_file;
	if (fstat(STDERR_FILENO, &mine) != 0 || fstat(fd, &message_file) != 0 ||
	    (mine.st_dev == message_file.st_dev && mine.st_ino == message_file.st_ino))
		return; /* this process is the saver itself */
	while ((n = read(fd, text, sizeof text)) > 0)
		fwrite(text, 1, (size_t)n, stderr);
	if (message_file.st_size > 0 && ftruncate(fd, 0) != 0)
		return; /* the messages are passed on again next time */
}

int vm_saver_lock(const struct vm *vm, int limit_ms)
{
	uint64_t end_ns = vt_boottime_in_ms(limit_ms);
	int fd = open_message_file(vm, 0);
	while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0) {
		if (vt_boottime_ns() >= end_ns) {
			close(fd);
			return -1;
		}
		poll(NULL, 0, TURN_MS);
	}
	if (fd >= 0)
		pass_on(fd);
	return fd;
}

/*
 * Unlocks explicitly, because a child that hangs may share the descriptor and would keep the lock.
 */
void vm_saver_unlock(int turn)
{
	if (turn < 0)
		return;
	flock(turn, LOCK_UN);
	close(turn);
}

/* ---- the process between the monitors -------------------------------------------------------- */

/*
 * The watches are added in each round, because libvirt creates a directory with the first snapshot
 * and deletes it with the last.
 */
static void add_watches(struct saver *w)
{
	static const struct {
		const char *directory;
		bool own;
		uint32_t mask;
	} places[PLACES] = {
	    [DEFINITIONS] = {VT_DEFINED_DIR, false, IN_MOVED_TO | IN_DELETE},
	    [STATUS] = {VM_STATUS_DIR, false, IN_MOVED_TO},
	    [SNAPSHOT_DIRS] = {"/var/lib/libvirt/qemu/snapshot", false, IN_CREATE},
	    [CHECKPOINT_DIRS] = {"/var/lib/libvirt/qemu/checkpoint", false, IN_CREATE},
	    [SNAPSHOTS] = {"/var/lib/libvirt/qemu/snapshot", true, IN_MOVED_TO | IN_DELETE},
	    [CHECKPOINTS] = {"/var/lib/libvirt/qemu/checkpoint", true, IN_MOVED_TO | IN_DELETE},
	};
	char path[sizeof w->vm->domain + 64];
	for (int i = 0; i < PLACES; i++) {
		const char *below = places[i].own ? w->vm->domain : ".";
		int n = snprintf(path, sizeof path, "%s/%s", places[i].directory, below);
		w->place[i] = -1;
		if (n < (int)sizeof path)
			w->place[i] =
			    inotify_add_watch(w->changes, path, places[i].mask | IN_ONLYDIR);
	}
	/* QEMU writes to the NVRAM; swtpm puts a new file in its state's place. */
	for (unsigned i = 0; i < VM_STATES_MAX; i++) {
		w->state[i] = -1;
		if (i < w->vm->states.count)
			w->state[i] = inotify_add_watch(w->changes, w->vm->states.path[i],
							IN_MODIFY | IN_ATTRIB | IN_DELETE_SELF);
	}
}

/* Most directories have files of other domains too. */
static bool is_ours(const struct saver *w, const struct inotify_event *e)
{
	size_t len = strlen(w->vm->domain);
	const char *name = e->len ? e->name : "";
	if (e->wd == w->place[SNAPSHOTS] || e->wd == w->place[CHECKPOINTS] ||
	    (e->mask & IN_Q_OVERFLOW))
		return true;
	for (unsigned i = 0; i < VM_STATES_MAX; i++)
		if (e->wd == w->state[i])
			return true;
	bool file = e->wd == w->place[DEFINITIONS] || e->wd == w->place[STATUS];
	return strncmp(name, w->vm->domain, len) == 0 &&
	       strcmp(name + len, file ? ".xml" : "") == 0;
}

/* Returns false for the files that vmtwin itself saves in the directory. */
static bool is_image(const char *name)
{
	return name[0] != '.' && !strstr(name, ".xml");
}

/*
 * Reads all pending events. Returns true if one concerns this domain in libvirt or its TPM or
 * NVRAM. Sets *images if an image came or went in the unit's directory.
 */
static bool has_changed(const struct saver *w, bool *images)
{
	_Alignas(struct inotify_event) char events[4096];
	bool ours = false;
	ssize_t n;
	while ((n = read(w->changes, events, sizeof events)) > 0) {
		for (char *at = events; at < events + n;) {
			const struct inotify_event *e = (const struct inotify_event *)(void *)at;
			if (e->wd == w->images && e->len > 0)
				*images = *images || is_image(e->name);
			else
				ours = ours || is_ours(w, e);
			at += sizeof *e + e->len;
		}
	}
	return ours;
}

/* Returns true if an upgrade has replaced this program. The next monitor starts the new one. */
static bool is_replaced(void)
{
	static const char gone[] = " (deleted)";
	char path[4096];
	ssize_t n = readlink("/proc/self/exe", path, sizeof path);
	return n > (ssize_t)sizeof gone &&
	       memcmp(path + n - (sizeof gone - 1), gone, sizeof gone - 1) == 0;
}

enum waited { ENDED, CHANGED, QUIET };

/* Returns ENDED if QEMU has ended, or if waiting is not possible. */
static enum waited wait_for_change(const struct saver *w, int limit_ms)
{
	struct pollfd p[] = {{.fd = w->pidfd, .events = POLLIN},
			     {.fd = w->changes, .events = POLLIN}};
	for (;;) {
		int n = poll(p, 2, limit_ms);
		if ((n < 0 && errno != EINTR) || p[0].revents)
			return ENDED;
		if (n == 0)
			return QUIET;
		bool images = false;
		if (has_changed(w, &images))
			return CHANGED;
		if (images) /* libvirt first has to use what it has made */
			limit_ms = SETTLE_MS;
	}
}

static void follow(struct vm *vm)
{
	struct vt_fail fail = {.code = 0};
	if (vm_connect(vm, &fail) != 0)
		return; /* the next monitor reports the error */
	virDomainPtr dom = virDomainLookupByName(vm->conn, vm->domain);
	if (dom && virDomainIsActive(dom) == 1)
		vm_follow(vm, dom, FOLLOW_MS);
	if (dom)
		virDomainFree(dom);
	virConnectClose(vm->conn);
}

/* Closes all descriptors but the first three and these, which get new numbers. */
static bool keep_only(int *const kept[], int count)
{
	unsigned next = STDERR_FILENO + 1;
	for (int i = 0; i < count; i++) {
		*kept[i] = fcntl(*kept[i], F_DUPFD_CLOEXEC, KEPT_FD);
		if (*kept[i] < 0)
			return false;
	}
	for (int i = 0; i < count; i++) {
		if ((unsigned)*kept[i] > next)
			close_range(next, (unsigned)*kept[i] - 1, 0);
		next = (unsigned)*kept[i] + 1;
	}
	close_range(next, ~0U, 0);
	return true;
}

/* Copies the TPM and NVRAM as the guest left them, because `virsh undefine` may come next. */
static void keep_last_states(const struct vm *vm)
{
	if (vm->states.count == 0)
		return;
	alarm(2 * FOLLOW_MS / 1000);
	int turn = vm_saver_lock(vm, FOLLOW_MS);
	if (vm_directory_is_here(vm->directory) && !vm_has_unfinished_move(vm))
		vm_states_keep(vm, &vm->states);
	vm_saver_unlock(turn);
	alarm(0);
}

/*
 * The action that ends a VM, or notices its end, writes that to the unit's log. If the cluster is
 * stopped or in maintenance, no action runs, so the saver writes it.
 */
static void log_end(const struct vm *vm)
{
	time_t ended = time(NULL);
	for (int waited_ms = 0; vm_seen_time(vm) + 1 < ended; waited_ms += SETTLE_MS) {
		if (qemu_proc_find(vm->domain) > 0)
			return; /* a revert to a snapshot has replaced the process */
		if (waited_ms >= LOG_END_AFTER_MS) {
			vm_unit_log(vm,
				    "the VM has ended, and the cluster has not started it again; "
				    "to see why: vmtwin explain %s",
				    vm->unit);
			return;
		}
		poll(NULL, 0, SETTLE_MS);
	}
}

/*
 * The saver's main loop. It keeps no descriptor of the monitor that started it, because Pacemaker
 * waits for that monitor as long as its output is open.
 */
static void run(struct vm *vm, int pidfd, int lock)
{
	int message_file = open_message_file(vm, O_APPEND),
	    null = open("/dev/null", O_RDWR | O_CLOEXEC);
	if (message_file < 0 || null < 0 || setsid() < 0 || chdir("/") != 0)
		return;
	dup2(null, STDIN_FILENO);
	dup2(null, STDOUT_FILENO);
	dup2(message_file, STDERR_FILENO);
	prctl(PR_SET_NAME, "vmtwin-follow");
	struct saver w = {.vm = vm, .pidfd = pidfd};
	w.changes = inotify_init1(IN_CLOEXEC | IN_NONBLOCK);
	if (w.changes < 0 || !keep_only((int *[]){&w.pidfd, &w.changes, &lock}, 3))
		return;
	/* Save at once after a change, and again when libvirt has finished all its parts. */
	enum waited waited = CHANGED;
	alarm(2 * FOLLOW_MS / 1000); /* the mirror may hang too */
	w.images = -1;
	if (vm->directory[0])
		w.images = inotify_add_watch(w.changes, vm->directory, IMAGES);
	while (waited != ENDED) {
		/*
		 * If libvirt hangs, the alarm ends this saver, and the next monitor starts another.
		 */
		alarm(2 * FOLLOW_MS / 1000);
		add_watches(&w);
		follow(vm);
		alarm(0);
		while (waitpid(-1, NULL, WNOHANG) > 0)
			;
		if (is_replaced())
			return;
		waited = wait_for_change(&w, waited == CHANGED ? SETTLE_MS : -1);
	}
	keep_last_states(vm);
	log_end(vm);
}

void vm_saver_start(struct vm *vm)
{
	char path[QEMU_PID_FILE_MAX];
	if (!vm_is_local_qemu(vm))
		return;
	pid_t qemu = qemu_proc_find(vm->domain);
	if (qemu <= 0)
		return;
	int pidfd = vt_pidfd_open(qemu);
	if (pidfd < 0)
		return;
	int lock = -1;
	if (qemu_proc_pid_file(vm->domain, path, sizeof path))
		lock = open(path, O_RDONLY | O_CLOEXEC);
	/* libvirt creates this file at each start, so there is one saver for each run of the VM. */
	if (lock >= 0 && flock(lock, LOCK_EX | LOCK_NB) == 0) {
		fflush(NULL);
		if (fork() == 0) {
			run(vm, pidfd, lock);
			_exit(0);
		}
	}
	if (lock >= 0)
		close(lock);
	close(pidfd);
}
