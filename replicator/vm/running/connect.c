// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/connect.h"

#include <errno.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
#include <stddef.h>

static void ignore_error(void *, [[maybe_unused]] virErrorPtr error)
{
}

virConnectPtr vm_libvirt_open(const char *uri)
{
	virSetErrorFunc(NULL, ignore_error);
	return virConnectOpen(uri);
}

virConnectPtr vm_libvirt_open_read_only(const char *uri)
{
	virSetErrorFunc(NULL, ignore_error);
	return virConnectOpenReadOnly(uri);
}

/* Tries the daemons' sockets in the same order as libvirt's own clients. */
int vm_libvirt_socket(struct vt_fail *fail)
{
	static const char *const daemons[] = {"virtqemud", "libvirt"};
	struct sockaddr_un at = {.sun_family = AF_UNIX};
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	for (size_t i = 0; fd >= 0 && i < sizeof daemons / sizeof daemons[0]; i++) {
		snprintf(at.sun_path, sizeof at.sun_path, "/run/libvirt/%s-sock", daemons[i]);
		if (connect(fd, (struct sockaddr *)&at, sizeof at) == 0)
			return fd;
	}
	vt_fail(fail, -EIO, "can't connect to %s: %s", at.sun_path, strerror(errno));
	if (fd >= 0)
		close(fd);
	return -EIO;
}
