// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/move/locks.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "vm/running/qemu_proc.h"

/* The byte that QEMU locks for its permission to write: 100 plus the permission's bit. */
#define WRITE_BYTE 101

static bool is_locked(int fd)
{
	struct flock lock = {.l_type = F_WRLCK, .l_start = WRITE_BYTE, .l_len = 1};
	return fcntl(fd, F_OFD_GETLK, &lock) != 0 || lock.l_type != F_UNLCK;
}

void vm_locks_find(const struct vm *vm, struct vm_locks *locks)
{
	char path[64];
	struct stat unit, st;
	snprintf(path, sizeof path, "/proc/%d/fd", (int)qemu_proc_find(vm->domain));
	locks->count = 0;
	if (stat(vm->directory, &unit) != 0)
		return;
	VT_DIR_EACH (e, path) {
		bool ours = locks->count < VM_LOCKS_MAX && fstatat(e.dir, e.name, &st, 0) == 0 &&
			    st.st_dev == unit.st_dev && S_ISREG(st.st_mode);
		if (!ours)
			continue;
		int fd = openat(e.dir, e.name, O_RDONLY | O_CLOEXEC);
		if (fd >= 0 && is_locked(fd))
			locks->fd[locks->count++] = fd;
		else if (fd >= 0)
			close(fd);
	}
}

bool vm_locks_are_gone(const struct vm_locks *locks)
{
	for (unsigned i = 0; i < locks->count; i++)
		if (is_locked(locks->fd[i]))
			return false;
	return locks->count > 0;
}
