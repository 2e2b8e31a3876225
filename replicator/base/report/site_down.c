// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/site_down.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/paths.h"

#define PATH VT_RUN_DIR "/site-down"

void vt_site_down_begin(void)
{
	int fd = open(PATH, O_RDONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd >= 0)
		flock(fd, LOCK_SH);
}

bool vt_site_goes_down(void)
{
	int fd = open(PATH, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	bool held = fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) < 0;
	if (fd >= 0)
		close(fd);
	return held;
}
