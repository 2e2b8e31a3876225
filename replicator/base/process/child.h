/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A child with a deadline, for work that may hang: in a disk, a daemon or a library. Nobody waits
 * long for one that is stuck in the kernel, where it does not even die (S7).
 *
 *	struct answer *a = vt_child_memory(sizeof *a);
 *	pid_t pid = vt_child_fork();
 *	if (pid == 0)
 *		_exit(work(a));
 *	int code = vt_child_finish(pid, limit_ms);
 */
#ifndef VMTWIN_BASE_OS_CHILD_H
#define VMTWIN_BASE_OS_CHILD_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

/*
 * Unblocks SIGCHLD and stops ignoring it, so that ended children remain for waitpid(). A program
 * inherits an ignored or blocked SIGCHLD from its parent, and the waits of libraries then fail too
 * ("No child processes"). vt_child_fork() and the functions of spawn.h call this; call it before
 * starting a process in any other way, if that process is waited for.
 */
void vt_reset_sigchld(void);

/*
 * Returns size bytes of zeroed memory that is shared with children forked later, or NULL on
 * failure. The caller releases it with munmap().
 */
void *vt_child_memory(size_t size);
/*
 * Forks a child that is killed when this process ends. Returns 0 in the child; in the parent, the
 * child's pid or a negative errno.
 */
pid_t vt_child_fork(void);
/*
 * Discards what libraries print in a child that has another way to report. libfuse calls perror()
 * for a request that an unmount has aborted. The descriptor stays, for the report of a crash.
 */
void vt_child_silence(void);
/*
 * Waits up to limit_ms for the child, reaps it, and returns its exit code, or -ECHILD if a signal
 * ended it. A child that is late is killed, which may take VT_CHILD_DEATH_MS more, and the result
 * is -ETIMEDOUT. A negative pid is returned unchanged.
 */
int vt_child_finish(pid_t pid, int limit_ms);

/* Waits up to limit_ms for the child, without reaping it. Returns true if it has ended. */
bool vt_child_wait_for_exit(pid_t pid, int limit_ms);
/*
 * Sends SIGKILL to the child, or to its process group if it leads one, and reaps it if it dies
 * within wait_ms. Does nothing if pid is 0 or negative.
 */
void vt_child_kill(pid_t pid, int wait_ms);
#define VT_CHILD_DEATH_MS 100 /* enough, unless it is stuck */

#endif
