/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Packets on a local socket that may carry a descriptor. */
#ifndef VMTWIN_BASE_OS_PASSED_FD_H
#define VMTWIN_BASE_OS_PASSED_FD_H

#include <sys/types.h>

/* Works like send(), without blocking or SIGPIPE, and passes a copy of fd unless that is -1. */
ssize_t vt_send_with_fd(int socket, const void *bytes, size_t len, int fd);
/* Works like recv(). Sets *fd to the packet's descriptor, which the caller closes, or to -1. */
ssize_t vt_receive_with_fd(int socket, void *bytes, size_t cap, int *fd);

#endif
