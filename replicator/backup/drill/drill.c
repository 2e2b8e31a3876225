// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Supervises the child process of a drill. The parent does nothing that can hang, so it can always
 * enforce the limits of time and space.
 */
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include "base/process/child.h"
#include "base/process/pidfd.h"
#include "base/text/progress_line.h"
#include "backup/drill/internal.h"
#include "backup/drill/rules.h"

#define POLL_MS 200
#define LIBVIRT_S 300 /* The time that libvirt gets to start and to stop the guest, together. */
#define KILL_MS 10000

static const int signals[] = {SIGINT, SIGTERM, SIGHUP, SIGPIPE, SIGTSTP};
#define SIGNALS (sizeof signals / sizeof signals[0])
static volatile sig_atomic_t interrupted;

/* SIGTSTP is ignored, because after Ctrl-Z the guest would keep running without limits. */
static void on_signal(int number)
{
	if (number != SIGTSTP)
		interrupted = 1;
}

/* Returns 0 if the drill may continue, or a negative errno with the reason in d->end. */
static int check_may_continue(struct drill *d, uint64_t end_ns)
{
	char why[DRILL_WHY];
	struct vt_space space;
	if (interrupted)
		return vt_fail(&d->end, -EINTR, "it was interrupted");
	if (drill_end_is_requested(d->unit, why))
		return vt_fail(&d->end, -ECANCELED, "%s", why);
	if (drill_place_bytes(d->unit) > d->limit_bytes)
		return vt_fail(&d->end, -EFBIG,
			       "the guest has written more than %" PRIu64
			       " MiB; allow more with --space",
			       d->limit_bytes >> 20);
	if (vt_space_at(VT_DRILL_DIR, &space) && !drill_has_space(&space))
		return vt_fail(&d->end, -ENOSPC,
			       "the disk of " VT_DRILL_DIR " is nearly full; free some space");
	if (vt_boottime_ns() >= end_ns)
		return vt_fail(&d->end, -ETIMEDOUT,
			       d->keep ? "a day is over" : "libvirt or the files' storage hangs");
	return 0;
}

static void supervise(struct drill *d, pid_t child)
{
	long boot_s = d->limit_s ? d->limit_s : DRILL_AGENT_S;
	long limit_s = d->keep ? DRILL_KEEP_S : LIBVIRT_S + boot_s;
	uint64_t end_ns = vt_boottime_in_ms(limit_s * 1000);
	struct pollfd p[] = {{.fd = vt_pidfd_open(child), .events = POLLIN},
			     {.fd = d->end_fd, .events = POLLIN}};
	uint64_t booting_ns = vt_boottime_ns();
	bool shown = false;
	while (check_may_continue(d, end_ns) == 0 && poll(p, 2, POLL_MS) <= 0) {
		if (d->keep || drill_qemu(d->unit) <= 0) /* the child may still print */
			booting_ns = vt_boottime_ns();
		progress_line_wait(stdout, &shown, booting_ns);
	}
	progress_line_clear(stdout, &shown);
	if (p[1].revents)
		vt_fail(&d->end, -ESTALE, "the program that serves its files has ended");
	vt_child_kill(child, POLL_MS);
	close(p[0].fd);
	/* QEMU is killed repeatedly, because libvirt may still be starting it. */
	for (end_ns = vt_boottime_in_ms(KILL_MS);
	     drill_qemu(d->unit) > 0 && vt_boottime_ns() < end_ns; poll(NULL, 0, POLL_MS))
		drill_kill(d->unit);
}

void drill_run(struct drill *d)
{
	struct sigaction before[SIGNALS];
	if (check_may_continue(d, UINT64_MAX) < 0)
		return;
	struct drill *shared = vt_child_memory(sizeof *d);
	if (!shared) {
		vt_fail(&d->end, -ENOMEM, "out of memory");
		return;
	}
	*shared = *d;
	for (size_t i = 0; i < SIGNALS; i++)
		sigaction(signals[i],
			  &(struct sigaction){.sa_handler = on_signal, .sa_flags = SA_RESTART},
			  &before[i]);
	pid_t child = vt_child_fork();
	if (child == 0) {
		umask(077);
		drill_boot(shared);
		_exit(0);
	}
	if (child > 0)
		supervise(d, child);
	drill_unmount_files(d->unit);
	d->judged = shared->judged;
	d->outcome = shared->outcome;
	if (d->end.code == 0)
		d->end = shared->end;
	if (d->end.code == 0 && !d->judged)
		vt_fail(&d->end, -ECHILD, "its process could not be started, or was killed");
	munmap(shared, sizeof *d);
	for (size_t i = 0; i < SIGNALS; i++)
		sigaction(signals[i], &before[i], NULL);
}
