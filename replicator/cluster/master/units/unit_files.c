// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/master/units/unit_files.h"

#include <errno.h>
#include <sys/inotify.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/text/shell.h"
#include "base/unit_paths.h"

#define GONE (IN_MOVE_SELF | IN_DELETE_SELF)
#define CHANGED (IN_MODIFY | IN_ATTRIB | IN_MOVE | IN_CREATE | IN_DELETE | GONE)

void master_unit_files_forget(struct master_unit_files *all)
{
	if (all->watched)
		close(all->inotify_fd);
	all->watched = false;
}

static bool has_changed(const struct master_unit_files *all)
{
	int unread;
	return ioctl(all->inotify_fd, FIONREAD, &unread) != 0 || unread > 0;
}

uint64_t master_unit_files_edition(struct master_unit_files *all, const char *dir)
{
	if (all->watched && !has_changed(all))
		return all->edition;
	master_unit_files_forget(all);
	all->inotify_fd = inotify_init1(IN_CLOEXEC);
	all->watched = all->inotify_fd >= 0;
	if (inotify_add_watch(all->inotify_fd, VT_WORD("%s/..", dir), GONE) < 0 ||
	    inotify_add_watch(all->inotify_fd, dir, CHANGED) < 0)
		master_unit_files_forget(all);
	return ++all->edition;
}

int master_unit_file_read(struct master_unit_file *file, struct master_unit_files *all,
			  const char *dir, const char *name)
{
	uint64_t edition = master_unit_files_edition(all, dir);
	if (file->edition == edition)
		return file->rc;
	/* The file may be a link to one in another folder. */
	if (all->watched)
		inotify_add_watch(all->inotify_fd, VT_UNIT_FILE(dir, name), CHANGED);
	file->fail = (struct vt_fail){};
	file->rc = vt_unitconf_load(&file->conf, dir, name, &file->fail);
	/* Other errors, such as a lack of memory, can end without a change of the file. */
	if (file->rc == 0 || file->rc == -ENOENT || file->rc == -EINVAL)
		file->edition = edition;
	return file->rc;
}
