// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/pacemaker/file.h"

#include <errno.h>
#include <sys/mman.h>
#include <unistd.h>

int pacemaker_file_open(struct pacemaker_file *file, const xmlDoc *doc, struct vt_fail *fail)
{
	file->fd = memfd_create("cib", MFD_CLOEXEC);
	snprintf(file->path, sizeof file->path, "/proc/%d/fd/%d", (int)getpid(), file->fd);
	if (file->fd >= 0 && doc && xmlSaveFileEnc(file->path, (xmlDoc *)doc, "UTF-8") > 0)
		return 0;
	if (file->fd >= 0)
		close(file->fd);
	return vt_fail(fail, -EIO, "the cluster's configuration can't be copied in memory");
}
