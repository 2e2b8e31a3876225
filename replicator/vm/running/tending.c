// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/running/tending.h"

#include <errno.h>
#include <poll.h>

#include "base/os/clock.h"
#include "base/files/lock.h"
#include "base/unit_paths.h"

#define POLL_MS 10

int vm_tending_lock(const char *unit, int limit_ms)
{
	char path[PATH_MAX + 1];
	vt_unit_path(path, VT_RUN_DIR, unit, "tending");
	for (uint64_t end_ns = vt_boottime_in_ms(limit_ms);; poll(NULL, 0, POLL_MS)) {
		int fd = vt_try_lock_file(path);
		if (fd != -EWOULDBLOCK || vt_boottime_ns() >= end_ns)
			return fd;
	}
}
