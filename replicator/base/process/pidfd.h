/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pidfd_open(2) and pidfd_send_signal(2). glibc has wrappers only since 2.36. */
#ifndef VMTWIN_BASE_OS_PIDFD_H
#define VMTWIN_BASE_OS_PIDFD_H

#include <stddef.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

/* Returns a descriptor that becomes readable when the process has ended, or -1 with errno set. */
static inline int vt_pidfd_open(pid_t pid)
{
	return (int)syscall(SYS_pidfd_open, pid, 0);
}

/* Sends the signal to the process of pidfd. Returns 0, or -1 with errno set. */
static inline int vt_pidfd_signal(int pidfd, int number)
{
	return (int)syscall(SYS_pidfd_send_signal, pidfd, number, NULL, 0);
}

#endif
