// SPDX-License-Identifier: GPL-2.0-or-later
/* Tests what a worker needs from the kernel: FUSE and io_uring. Nothing is changed. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "crm-config/site/host/parts.h"
#include "protocol/system/ring.h"

#define FUSE_DEVICE makedev(10, 229) /* of the kernel's list of devices */
/* The recommended setting goes into a file, so that it survives a reboot. */
#define SYSCTL_FILE "/etc/sysctl.d/99-vmtwin.conf"

static void inspect_fuse(struct host_system *s)
{
	static char text[16384];
	struct stat st;
	int fd = open("/dev/fuse", O_RDWR | O_CLOEXEC); /* which loads the module */
	if (fd < 0)
		s->fuse_error = errno;
	else if (fstat(fd, &st) != 0 || !S_ISCHR(st.st_mode) || st.st_rdev != FUSE_DEVICE)
		s->fuse_error = ENODEV;
	if (fd >= 0)
		close(fd);
	if (vt_read_file("/proc/filesystems", text, sizeof text, NULL) == 0)
		s->fuse_known = strstr(text, "\tfuse\n") ? TRISTATE_YES : TRISTATE_NO;
}

void host_inspect_worker_needs(struct host_system *s)
{
	struct ring *ring = NULL;
	s->root = geteuid() == 0;
	inspect_fuse(s);
	s->uring_error = -ring_open(&ring, 1);
	ring_close(ring);
}

static void check_fuse(const struct host_system *s, struct findings *out)
{
	if (s->fuse_known == TRISTATE_NO)
		report_finding(out, FINDING_ERROR,
			       "FUSE: the kernel does not support it; " HOST_LOAD_MODULE("fuse"));
	else if (s->fuse_error)
		report_finding(out, FINDING_ERROR, "FUSE: /dev/fuse can't be opened: %s; %s",
			       strerror(s->fuse_error),
			       s->fuse_error == ENOENT
				   ? HOST_LOAD_MODULE("fuse") ", or mknod -m 666 /dev/fuse c 10 229"
				   : "it must be a device that root may read and write");
	else
		report_finding(out, FINDING_OK, "FUSE: /dev/fuse opens");
}

static void check_uring(const struct host_system *s, struct findings *out)
{
	/* kernel.io_uring_disabled=1, which the RPM sets, forbids it to all but root. */
	if (!s->uring_error || (!s->root && s->uring_error == EPERM))
		return;
	const char *advice =
	    "`echo kernel.io_uring_disabled=0 >" SYSCTL_FILE " && sysctl -p " SYSCTL_FILE "`";
	if (s->uring_error == ENOSYS || s->uring_error == EINVAL)
		advice = "boot a kernel that has CONFIG_IO_URING, Linux 5.19 or newer";
	report_finding(out, FINDING_ERROR,
		       "io_uring: %s; vmtwin writes through it: %s, and no seccomp filter may "
		       "forbid it",
		       strerror(s->uring_error), advice);
}

void host_check_worker_needs(const struct host_system *s, struct findings *out)
{
	check_fuse(s, out);
	check_uring(s, out);
}
