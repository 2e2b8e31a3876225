// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin-vmpause FD UNIT DOMAIN DIRECTORY DATA: keeps a guest paused for the unit's worker (S6,
 * S12). What makes that certain is SIGSTOP, which needs no libvirt, and which `virsh resume` does
 * not undo.
 *
 * Each packet of the worker is a uint64_t: the time by which the guest must stand still, or 0: it
 * may resume. A byte answers that it does. If the worker hangs up during a pause, QEMU is killed.
 * If this program ends during a pause, the worker takes that for a failure, and ends the VM.
 *
 * The guest's clock stops only if QEMU suspends it before that time. But QEMU's main thread may
 * wait in the kernel for a held write (io='native', 'io_uring'), and QEMU 10 waits for all of them
 * before it stops KVM's clock. So the worker is asked to hand them back.
 *
 * vmtwin-vmpause --judge UNIT DOMAIN DIRECTORY only reports to the guard whether a pause is safe.
 */
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/os/clock.h"
#include "base/ready/pause.h"
#include "vm/vmpause/suspend.h"
#include "vm/running/live.h"
#include "vm/running/pause.h"
#include "vm/running/qemu_proc.h"

enum { POLL_MS = 100, FAST_POLL_MS = 10, KILL_MS = 5000 };

struct pause {
	int fd;
	const char *unit, *domain, *directory;
	const char *data; /* the store's: closing a file of the mount may wait for held writes */
	pid_t qemu;	  /* 0: the VM is off */
	uint64_t by_ns;	  /* the last order */
	bool hung_up;
	_Atomic bool wants_writes; /* QEMU would repeat them, and the worker does not know yet */
};

static void take_orders(struct pause *p, int wait_ms)
{
	struct pollfd worker = {.fd = p->hung_up ? -1 : p->fd, .events = POLLIN};
	for (; poll(&worker, 1, wait_ms) == 1 && !p->hung_up; wait_ms = 0)
		p->hung_up = recv(p->fd, &p->by_ns, sizeof p->by_ns, 0) != sizeof p->by_ns;
}

static void notify_worker(const struct pause *p, enum vt_pause_word word)
{
	send(p->fd, &(char){(char)word}, 1, MSG_NOSIGNAL | MSG_DONTWAIT);
}

/* This runs in a thread, because the signal must not wait for a disk. */
static void *judge_disks(void *pause)
{
	struct pause *p = pause;
	char *status = vm_status_read(p->domain);
	p->wants_writes =
	    vm_repeats_writes(status, (struct vt_disks){.directory = p->directory, .at = p->data});
	free(status);
	return NULL;
}

static const char *vm_obstacle(const char *domain, const char *directory)
{
	char *status = vm_status_read(domain);
	const char *obstacle = vm_pause_obstacle(status, directory);
	free(status);
	return obstacle;
}

/*
 * Keeps the guest paused until it may resume. Returns NULL then, or the reason why it must be
 * ended.
 */
static const char *hold(struct pause *p)
{
	const char *obstacle = vm_obstacle(p->domain, p->directory);
	if (obstacle)
		return obstacle;
	p->qemu = qemu_proc_find(p->domain);
	suspend_want(true);
	pthread_t judge;
	p->wants_writes = false;
	if (pthread_create(&judge, NULL, judge_disks, p) == 0)
		pthread_detach(judge);
	while (p->by_ns) {
		int left_ms = vt_ms_until(p->by_ns);
		if (p->hung_up)
			return "this host may not go on with its copy";
		if (p->qemu < 0 || qemu_proc_find(p->domain) != p->qemu)
			return "it was started or ended meanwhile";
		/* The signal is repeated, because others may send SIGCONT. */
		if (left_ms == 0 && p->qemu && qemu_proc_stop(p->qemu) < 0)
			return "its QEMU cannot be stopped";
		if (p->wants_writes && suspend_will_resume()) {
			notify_worker(p, VT_HAND_WRITES_BACK);
			p->wants_writes = false;
		}
		take_orders(p, left_ms ? MIN(left_ms, FAST_POLL_MS) : POLL_MS);
	}
	return NULL;
}

/* Resumes the guest. Returns at the next pause, or when all is done and the worker has hung up. */
static void release(struct pause *p)
{
	if (p->qemu > 0)
		kill(p->qemu, SIGCONT);
	suspend_want(false);
	while (!p->by_ns) {
		bool done = suspend_is_undone() || qemu_proc_find(p->domain) != p->qemu;
		if (done && p->hung_up)
			return;
		if (done)
			notify_worker(p, VT_GUEST_GOES_ON);
		take_orders(p, done ? -1 : POLL_MS);
	}
}

static int run(struct pause *p)
{
	struct vt_fail fail = {};
	const char *why = NULL;
	take_orders(p, -1);
	suspend_start(p->domain);
	for (;;) {
		if (p->by_ns)
			why = hold(p);
		if (why)
			break;
		release(p);
		if (!p->by_ns)
			return 0;
	}
	close(p->fd); /* QEMU cannot end before the worker has failed its writes */
	int rc = qemu_proc_kill(p->domain, KILL_MS, &fail);
	vt_log(VT_WARN, p->unit, "domain %s is ended instead of paused: %s", p->domain, why);
	if (rc < 0)
		vt_log(VT_ERR, p->unit, "%s", fail.text);
	return 1;
}

static int judge_pause(const char *unit, const char *domain, const char *directory)
{
	struct vt_kv room;
	bool unsafe = vt_pause_obstacle(unit, &room) || vm_obstacle(domain, directory);
	return unsafe ? VT_PAUSE_UNSAFE : 0;
}

int main(int argc, char **argv)
{
	vt_log_setup("vmtwin-vmpause", VT_INFO);
	if (argc == 5 && strcmp(argv[1], VT_PAUSE_JUDGE) == 0)
		return judge_pause(argv[2], argv[3], argv[4]);
	if (argc != 6 || !vt_unit_name_ok(argv[2])) {
		vt_log(VT_ERR, NULL, "usage: vmtwin-vmpause FD UNIT DOMAIN DIRECTORY DATA");
		return 2;
	}
	/* Another thread may be inside libvirt, which exit() would take apart. */
	_exit(run(&(struct pause){.fd = atoi(argv[1]),
				  .unit = argv[2],
				  .domain = argv[3],
				  .directory = argv[4],
				  .data = argv[5]}));
}
