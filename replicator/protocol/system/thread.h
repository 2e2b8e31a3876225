/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Work that would stop the ring's loop, done by a thread of its own and completed on the ring. */
#ifndef VMTWIN_PROTOCOL_SYSTEM_THREAD_H
#define VMTWIN_PROTOCOL_SYSTEM_THREAD_H

#include "protocol/system/ring.h"

/* The owner sets done, and keeps it alive until that was called. */
struct vr_thread {
	struct vr_op op; /* first; private, as are fd and res */
	/* res: what the work has returned. Not ran: there was no thread for it, and res is -ENOMEM.
	 */
	void (*done)(struct vr_thread *thread, int res, bool ran);
	int fd, res;
};

/* Until done is called, from vr_run, the loop must not touch what work(arg) uses. */
void vr_thread_run(struct vr_ring *ring, struct vr_thread *thread, int (*work)(void *arg),
		   void *arg);

#endif
