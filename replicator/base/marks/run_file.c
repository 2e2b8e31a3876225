// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/run_file.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/files/replace.h"
#include "base/paths.h"

static bool path_of(const char *unit, const char *suffix, char path[PATH_MAX])
{
	return unit && vt_unit_name_ok(unit) &&
	       snprintf(path, PATH_MAX, VT_RUN_DIR "/%s%s", unit, suffix) < PATH_MAX;
}

void vt_run_file_save(const struct vt_kv *kv, const char *unit, const char *suffix)
{
	char path[PATH_MAX];
	const struct vt_new_file file = {kv->bytes, kv->len, .mode = 0600};
	if (!path_of(unit, suffix, path))
		return;
	if (kv->len == 0 || vt_write_file(path, file) < 0)
		unlink(path);
}

void vt_run_file_load(struct vt_kv *kv, const char *unit, const char *suffix)
{
	char path[PATH_MAX], bytes[VT_KV_MAX];
	vt_kv_init(kv);
	if (!path_of(unit, suffix, path))
		return;
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return;
	ssize_t n = read(fd, bytes, sizeof bytes);
	close(fd);
	if (n > 0)
		vt_kv_decode(kv, bytes, (size_t)n);
}
