// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/run_file.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"

static bool path_of(const char *unit, const char *suffix, const char *more, char path[PATH_MAX])
{
	return unit && vt_unit_name_ok(unit) &&
	       snprintf(path, PATH_MAX, VT_RUN_DIR "/%s%s%s", unit, suffix, more) < PATH_MAX;
}

void vt_run_file_save(const struct vt_kv *kv, const char *unit, const char *suffix)
{
	char path[PATH_MAX], draft[PATH_MAX];
	if (!path_of(unit, suffix, "", path) || !path_of(unit, suffix, "-XXXXXX", draft))
		return;
	int fd = -1;
	if (kv->len > 0)
		fd = mkostemp(draft, O_CLOEXEC);
	if (fd >= 0 && write(fd, kv->bytes, kv->len) == (ssize_t)kv->len &&
	    rename(draft, path) == 0) {
		close(fd);
		return;
	}
	unlink(path);
	if (fd >= 0) {
		unlink(draft);
		close(fd);
	}
}

void vt_run_file_load(struct vt_kv *kv, const char *unit, const char *suffix)
{
	char path[PATH_MAX], bytes[VT_KV_MAX];
	vt_kv_init(kv);
	if (!path_of(unit, suffix, "", path))
		return;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return;
	ssize_t n = read(fd, bytes, sizeof bytes);
	close(fd);
	if (n > 0)
		vt_kv_decode(kv, bytes, (size_t)n);
}
