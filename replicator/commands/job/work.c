// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/work.h"

#include <signal.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <linux/ioprio.h>

#include "base/os/clock.h"

#define SHOW_NS (500 * VT_NS_PER_MS)
#define RATE_NS (2000 * VT_NS_PER_MS) /* before, a rate says nothing */

static volatile sig_atomic_t stopped;

static void on_signal(int number)
{
	(void)number;
	stopped = 1;
}

void work_begin(struct work *work, const char *what, uint64_t total)
{
	struct sigaction end = {.sa_handler = on_signal}; /* without SA_RESTART: a wait ends too */
	sigaction(SIGINT, &end, NULL);
	sigaction(SIGTERM, &end, NULL);
	sigaction(SIGHUP, &end, NULL);
	/* Schedulers that know no priorities ignore this. */
	(void)syscall(SYS_ioprio_set, IOPRIO_WHO_PROCESS, 0,
		      IOPRIO_PRIO_VALUE(IOPRIO_CLASS_IDLE, 0));
	*work = (struct work){.what = what,
			      .total = total,
			      .began_ns = vt_boottime_ns(),
			      .terminal = isatty(STDERR_FILENO) == 1};
	work->shown_ns = work->began_ns;
}

void work_add(struct work *work, uint64_t bytes)
{
	uint64_t now = vt_boottime_ns();
	work->done += bytes;
	if (!work->terminal || now - work->shown_ns < SHOW_NS)
		return;
	work->shown_ns = now;
	work->visible = true;
	/* Files can grow meanwhile: it is not complete before it is. */
	uint64_t percent = work->total ? work->done * 100 / work->total : 0;
	fprintf(stderr, "\r\033[K%s: %llu%%", work->what,
		(unsigned long long)(percent < 99 ? percent : 99));
	uint64_t took_ns = now - work->began_ns;
	if (took_ns >= RATE_NS && work->done < work->total) {
		double rate = (double)work->done * 1e9 / (double)took_ns;
		fprintf(stderr, " of %.1f GiB, %.0f MiB/s", (double)work->total / (1 << 30),
			rate / (1 << 20));
		if (rate > 0)
			fprintf(stderr, ", %.0f s left", (double)(work->total - work->done) / rate);
	}
	fputs(" (Ctrl-C ends it)", stderr);
	fflush(stderr);
}

void work_clear(struct work *work)
{
	if (work->visible)
		fputs("\r\033[K", stderr);
	work->visible = false;
}

bool work_stopped(void)
{
	return stopped != 0;
}
