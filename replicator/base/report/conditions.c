// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/conditions.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/paths.h"
#include "base/text/text.h"

#define FLAGS (O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK)

const char *const vt_condition_names[] = {"no-space", "paused", "asleep", "unwatched",
					  "unmirrored"};

void vt_condition_set(struct vt_conditions *c, enum vt_condition which, const char *detail)
{
	vt_text_line(c->detail[which], sizeof c->detail[which], detail ? detail : "");
}

void vt_conditions_put(const struct vt_conditions *c, struct vt_kv *kv)
{
	char key[64];
	for (unsigned i = 0; i < VT_CONDITIONS; i++) {
		snprintf(key, sizeof key, "vm-%s", vt_condition_names[i]);
		if (c->detail[i][0])
			vt_kv_add(kv, key, "%s", c->detail[i]);
	}
}

void vt_conditions_take(struct vt_conditions *c, const struct vt_kv *kv, const char *prefix)
{
	char key[64];
	memset(c, 0, sizeof *c);
	for (unsigned i = 0; i < VT_CONDITIONS; i++) {
		snprintf(key, sizeof key, "%svm-%s", prefix, vt_condition_names[i]);
		vt_condition_set(c, i, vt_kv_get(kv, key));
	}
}

static bool path_of(const char *unit, const char *suffix, char path[PATH_MAX])
{
	return unit && vt_unit_name_ok(unit) &&
	       snprintf(path, PATH_MAX, VT_RUN_DIR "/%s.conditions%s", unit, suffix) < PATH_MAX;
}

void vt_conditions_save(const struct vt_conditions *c, const char *unit)
{
	char path[PATH_MAX], draft[PATH_MAX];
	struct vt_kv kv;
	if (!path_of(unit, "", path) || !path_of(unit, "-new", draft))
		return;
	vt_kv_init(&kv);
	vt_conditions_put(c, &kv);
	int fd = kv.len > 0 ? open(draft, O_WRONLY | O_CREAT | O_TRUNC | FLAGS, 0600) : -1;
	if (fd < 0 || write(fd, kv.bytes, kv.len) != (ssize_t)kv.len || rename(draft, path) != 0)
		unlink(path);
	if (fd >= 0)
		close(fd);
}

void vt_conditions_load(struct vt_conditions *c, const char *unit)
{
	char path[PATH_MAX], bytes[VT_KV_MAX];
	struct vt_kv kv;
	memset(c, 0, sizeof *c);
	int fd = path_of(unit, "", path) ? open(path, O_RDONLY | FLAGS) : -1;
	if (fd < 0)
		return;
	ssize_t n = read(fd, bytes, sizeof bytes);
	close(fd);
	if (n > 0 && vt_kv_decode(&kv, bytes, (size_t)n) == 0)
		vt_conditions_take(c, &kv, "");
}
