// SPDX-License-Identifier: GPL-2.0-or-later
#include "domain/frozen.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/unit_paths.h"

#define MARK(unit) vt_unit_path((char[PATH_MAX + 1]){""}, VT_RUN_DIR, unit, "frozen")

static int take(const char *unit, int flags)
{
	struct stat st;
	int fd = open(MARK(unit), O_RDWR | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
	if (fd < 0)
		return -errno;
	if (flock(fd, LOCK_EX | LOCK_NB) == 0 && fstat(fd, &st) == 0 && st.st_nlink > 0 &&
	    ftruncate(fd, 0) == 0)
		return fd;
	close(fd);
	return -EBUSY;
}

int vm_frozen_mark(const char *unit)
{
	return take(unit, O_CREAT);
}

void vm_frozen_release(const char *unit)
{
	int ignored = truncate(MARK(unit), 1); /* it may have ended by itself */
	(void)ignored;
}

bool vm_frozen_is_released(int handle)
{
	struct stat st;
	return fstat(handle, &st) != 0 || st.st_size > 0;
}

int vm_frozen_thaw(int handle, const char *unit, virDomainPtr dom)
{
	int thawed = dom ? virDomainFSThaw(dom, NULL, 0, 0) : 0;
	if (thawed >= 0)
		unlink(MARK(unit));
	close(handle);
	return thawed;
}

bool vm_frozen_tidy(const char *unit, virDomainPtr dom)
{
	int handle = unit ? take(unit, 0) : -ENOENT;
	return handle < 0 ? handle != -EBUSY : vm_frozen_thaw(handle, unit, dom) >= 0;
}
