// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/process/passed_fd.h"

#include <string.h>
#include <sys/socket.h>

union control {
	struct cmsghdr head;
	char bytes[CMSG_SPACE(sizeof(int))];
};

ssize_t vt_send_with_fd(int socket, const void *bytes, size_t len, int fd)
{
	union control control = {};
	struct iovec data = {(void *)bytes, len};
	struct msghdr message = {.msg_iov = &data, .msg_iovlen = 1};
	if (fd >= 0) {
		control.head.cmsg_len = CMSG_LEN(sizeof fd);
		control.head.cmsg_level = SOL_SOCKET;
		control.head.cmsg_type = SCM_RIGHTS;
		memcpy(control.bytes + CMSG_LEN(0), &fd, sizeof fd);
		message.msg_control = &control;
		message.msg_controllen = sizeof control;
	}
	return sendmsg(socket, &message, MSG_DONTWAIT | MSG_NOSIGNAL);
}

ssize_t vt_receive_with_fd(int socket, void *bytes, size_t cap, int *fd)
{
	union control control = {};
	struct iovec data = {bytes, cap};
	struct msghdr message = {.msg_iov = &data,
				 .msg_iovlen = 1,
				 .msg_control = &control,
				 .msg_controllen = CMSG_LEN(sizeof *fd)};
	ssize_t len = recvmsg(socket, &message, MSG_CMSG_CLOEXEC);
	*fd = -1;
	if (len >= 0 && control.head.cmsg_level == SOL_SOCKET &&
	    control.head.cmsg_type == SCM_RIGHTS)
		memcpy(fd, control.bytes + CMSG_LEN(0), sizeof *fd);
	return len;
}
