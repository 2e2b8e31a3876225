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
 * Ended children wait for waitpid from now on. A program whose starter ignored or blocked SIGCHLD
 * inherits that, and the waits of libraries then fail too ("No child processes"). vt_child_fork and
 * spawn.h call it; call it ahead of any other way to start a process that is waited for.
 */
void vt_keep_children(void);

/* Zeroed memory that later children share, until munmap(). NULL: there is none. */
void *vt_child_memory(size_t size);
/* As fork(), but the child ends with this process, and a failure is a negative errno. */
pid_t vt_child_fork(void);
/* Its exit code. -ETIMEDOUT: it was late, and is killed, which may take VT_CHILD_DEATH_MS more.
 * -ECHILD: it died by a signal. A negative pid is returned as it is. */
int vt_child_finish(pid_t pid, int limit_ms);

/* The steps of that. This one leaves the child to be collected. */
bool vt_child_ends(pid_t pid, int limit_ms);
/* Kills it, with its process group if it has one, and collects it if it dies within wait_ms. */
void vt_child_kill(pid_t pid, int wait_ms);
#define VT_CHILD_DEATH_MS 100 /* enough, unless it is stuck */

#endif
