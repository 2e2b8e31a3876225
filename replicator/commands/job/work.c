// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/job/work.h"

#include <signal.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <linux/ioprio.h>

#include "base/os/clock.h"
#include "base/text/progress_line.h"

#define SHOW_NS (500 * VT_NS_PER_MS)
#define RATE_NS (2000 * VT_NS_PER_MS) /* any earlier, the rate is meaningless */

static volatile sig_atomic_t stopped;

static void on_signal([[maybe_unused]] int number)
{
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

/* Writes the size, the rate and the time left to out, or "" while they are meaningless. */
static void describe_rate(const struct work *work, uint64_t took_ns, char *out, size_t cap)
{
	char left[64] = "";
	out[0] = '\0';
	if (took_ns < RATE_NS || work->done >= work->total)
		return;
	double rate = (double)work->done * 1e9 / (double)took_ns;
	if (rate > 0)
		snprintf(left, sizeof left, ", %.0f s left",
			 (double)(work->total - work->done) / rate);
	snprintf(out, cap, " of %.1f GiB, %.0f MiB/s%s", (double)work->total / (1 << 30),
		 rate / (1 << 20), left);
}

void work_add(struct work *work, uint64_t bytes)
{
	uint64_t now = vt_boottime_ns();
	work->done += bytes;
	if (!work->terminal || now - work->shown_ns < SHOW_NS)
		return;
	work->shown_ns = now;
	/* Files can grow meanwhile, so at most 99% is shown. */
	uint64_t percent = work->total ? work->done * 100 / work->total : 0;
	char rate[128];
	describe_rate(work, now - work->began_ns, rate, sizeof rate);
	progress_line_draw(stderr, &work->visible, "%s: %llu%%%s (Ctrl-C ends it)", work->what,
			   (unsigned long long)(percent < 99 ? percent : 99), rate);
}

void work_clear(struct work *work)
{
	progress_line_clear(stderr, &work->visible);
}

bool work_stopped(void)
{
	return stopped != 0;
}
