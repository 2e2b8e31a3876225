/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Emulates, on liburing 2.1 and 2.2, the parts of liburing 2.3 that ring.c uses.
 *
 * The ring is then opened without the flags that defer the kernel's work, as on an older kernel. So
 * completions arrive by themselves, and there are no events to get. A wait that follows a
 * submission is a system call of its own.
 */
#ifndef VMTWIN_PROTOCOL_SYSTEM_OLD_LIBURING_H
#define VMTWIN_PROTOCOL_SYSTEM_OLD_LIBURING_H

#include <errno.h>
#include <liburing.h>

#ifndef IORING_SETUP_DEFER_TASKRUN

#undef IORING_SETUP_COOP_TASKRUN
#undef IORING_SETUP_TASKRUN_FLAG
#undef IORING_SQ_TASKRUN
#define IORING_SETUP_SINGLE_ISSUER 0
#define IORING_SETUP_DEFER_TASKRUN 0
#define IORING_SETUP_COOP_TASKRUN 0
#define IORING_SETUP_TASKRUN_FLAG 0
#define IORING_SQ_TASKRUN 0

/*
 * Submits the queued entries, then waits for `count` completions or until `limit` has passed.
 * Returns the error of the submission, except -EBUSY, or else the result of io_uring_wait_cqes().
 */
static inline int submit_then_wait(struct io_uring *uring, struct io_uring_cqe **cqe,
				   unsigned count, struct __kernel_timespec *limit, sigset_t *mask)
{
	int rc = io_uring_submit(uring);
	if (rc < 0 && rc != -EBUSY)
		return rc;
	return io_uring_wait_cqes(uring, cqe, count, limit, mask);
}

#define io_uring_submit_and_wait_timeout submit_then_wait
#define io_uring_submit_and_get_events io_uring_submit
#define io_uring_get_events(uring) ((void)(uring))

#endif

#endif
