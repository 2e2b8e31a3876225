// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/vmguard.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

static int open_run_file(const char *run_dir, const char *name, const char *suffix, int flags)
{
	char path[PATH_MAX];
	if (snprintf(path, sizeof path, "%s/%s.%s", run_dir, name, suffix) >= (int)sizeof path)
		return -ENAMETOOLONG;
	int fd = open(path, flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
	return fd < 0 ? -errno : fd;
}

_Atomic uint64_t *vt_proof_map(const char *run_dir)
{
	int fd = open_run_file(run_dir, "vmtwind", "last-proof", O_RDWR | O_CREAT);
	if (fd < 0) {
		errno = -fd;
		return NULL;
	}
	/* A page that is allocated at its first use would end the process if /run is full. */
	int error = posix_fallocate(fd, 0, sizeof(uint64_t));
	void *page = MAP_FAILED;
	if (error == 0) {
		page = mmap(NULL, sizeof(uint64_t), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
		error = errno;
	}
	close(fd);
	errno = error;
	return page == MAP_FAILED ? NULL : page;
}

int vt_vmguard_open(const char *run_dir, const char *unit)
{
	return open_run_file(run_dir, unit, "guarded", O_RDONLY | O_CREAT);
}

/* The lock is shared, because the guard of an earlier worker may still be there. */
void vt_vmguard_show_hold(int fd, bool holds)
{
	fcntl(fd, F_OFD_SETLK, &(struct flock){.l_type = holds ? F_RDLCK : F_UNLCK});
}

bool vt_vmguard_holds(const char *run_dir, const char *unit)
{
	struct flock lock = {.l_type = F_WRLCK};
	int fd = open_run_file(run_dir, unit, "guarded", O_RDONLY);
	if (fd < 0)
		return false;
	bool holds = fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	close(fd);
	return holds;
}
