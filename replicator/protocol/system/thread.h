/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs blocking work in a separate thread, and delivers its result on the ring's event loop. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_THREAD_H
#define VMTWIN_PROTOCOL_SYSTEM_THREAD_H

#include "protocol/system/ring.h"

/* One piece of work. The owner sets `done`, and keeps the struct alive until that is called. */
struct ring_thread {
	struct ring_op op; /* first; private, as are fd and res */
	/*
	 * Called with the return value of the work in `res`. If no thread could be started, `ran`
	 * is false and `res` is -ENOMEM.
	 */
	void (*done)(struct ring_thread *thread, int res, bool ran);
	int fd, res;
};

/*
 * Starts work(arg) in a new thread, and returns at once. The loop later calls thread->done, also if
 * the thread could not be started. Until then the loop must not touch what work(arg) uses.
 */
void ring_thread_run(struct ring *ring, struct ring_thread *thread, int (*work)(void *arg),
		     void *arg);

#endif
