// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Preloaded into a host's QEMU: its monotonic clock, and so every timer of the emulated machine,
 * runs SLOWDOWN times slower. The machine's processor then seems that much faster.
 */
#include <dlfcn.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <time.h>

#ifndef SLOWDOWN
#define SLOWDOWN 1
#endif
#define NS_PER_S 1000000000LL
#define FOR_EVER_S 86400	/* a longer wait is left alone, and so can't overflow */
#define FIRST_DATE_S 1000000000 /* a later time is a date, and not of the monotonic clock */

/* Declares `real`, the C library's function of that name. */
#define REAL(name)                     \
	static __typeof__(name) *real; \
	if (!real)                     \
	*(void **)&real = dlsym(RTLD_NEXT, #name)

static struct timespec scaled(const struct timespec *time, int times, int by)
{
	long long ns = (time->tv_sec * NS_PER_S + time->tv_nsec) * times / by;

	return (struct timespec){.tv_sec = ns / NS_PER_S, .tv_nsec = ns % NS_PER_S};
}

int clock_gettime(clockid_t clock_id, struct timespec *tp)
{
	REAL(clock_gettime);
	int rc = real(clock_id, tp);

	if (rc == 0 && clock_id == CLOCK_MONOTONIC)
		*tp = scaled(tp, 1, SLOWDOWN);
	return rc;
}

int ppoll(struct pollfd *fds, nfds_t nfds, const struct timespec *timeout, const sigset_t *ss)
{
	REAL(ppoll);
	struct timespec longer;

	if (!timeout || timeout->tv_sec > FOR_EVER_S)
		return real(fds, nfds, timeout, ss);
	longer = scaled(timeout, SLOWDOWN, 1);
	return real(fds, nfds, &longer, ss);
}

int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex,
			   const struct timespec *abstime)
{
	REAL(pthread_cond_timedwait);
	struct timespec end =
	    abstime->tv_sec < FIRST_DATE_S ? scaled(abstime, SLOWDOWN, 1) : *abstime;

	return real(cond, mutex, &end);
}
