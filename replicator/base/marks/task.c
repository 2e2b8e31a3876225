// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/task.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "base/marks/run_file.h"

const char *const vt_task_names[] = {"backup", "restore", "drill"};

static int open_file(const char *unit, enum vt_task task, int flags)
{
	char path[PATH_MAX];
	if (!vt_unit_name_ok(unit))
		return -EINVAL;
	snprintf(path, sizeof path, VT_RUN_DIR "/%s.%s", unit, vt_task_names[task]);
	int fd = open(path, flags | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK, 0600);
	return fd < 0 ? -errno : fd;
}

int vt_task_begin(const char *unit, enum vt_task task)
{
	struct flock lock = {.l_type = F_WRLCK};
	int fd = open_file(unit, task, O_RDWR | O_CREAT);
	if (fd < 0 || (fcntl(fd, F_OFD_SETLK, &lock) == 0 && ftruncate(fd, 0) == 0))
		return fd;
	int rc = errno == EAGAIN ? -EBUSY : -errno;
	close(fd);
	return rc;
}

void vt_task_show(int handle, const struct vt_progress *progress)
{
	if (pwrite(handle, progress, sizeof *progress, 0) < 0)
		return; /* nothing depends on it */
}

bool vt_task_runs(const char *unit, enum vt_task task, struct vt_progress *progress)
{
	struct flock lock = {.l_type = F_RDLCK};
	int fd = open_file(unit, task, O_RDONLY);
	bool runs = fd >= 0 && fcntl(fd, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
	if (progress && (!runs || pread(fd, progress, sizeof *progress, 0) != sizeof *progress))
		*progress = VT_PROGRESS_NONE;
	if (fd >= 0)
		close(fd);
	return runs;
}

void vt_task_note_restored(const char *unit, const char *source)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "time", "%lld", (long long)time(NULL));
	vt_kv_add(&kv, "source", "%s", source);
	vt_run_file_save(&kv, unit, VT_TASK_RESTORED);
}
