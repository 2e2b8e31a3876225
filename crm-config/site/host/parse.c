// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses versions and shell assignments, and searches tables of mounts. Does no I/O. */
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/dir.h"
#include "crm-config/site/host/parts.h"

static int by_value(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
	return (x > y) - (x < y);
}

uint32_t host_median(uint32_t *values, unsigned count)
{
	if (count == 0)
		return 0;
	qsort(values, count, sizeof *values, by_value);
	return values[count / 2];
}

void host_version_of(const char *text, char out[HOST_VERSION_MAX])
{
	size_t n = 0;
	while (*text &&
	       !(isdigit((unsigned char)*text) && text[1 + strspn(text, "0123456789") - 1] == '.'))
		text++;
	while (n + 1 < HOST_VERSION_MAX &&
	       (isalnum((unsigned char)*text) || (*text && strchr(".-+~", *text))))
		out[n++] = *text++;
	out[n] = '\0';
}

bool host_version_at_least(const char *text, unsigned major, unsigned minor)
{
	unsigned a = 0, b = 0;
	if (sscanf(text, "%5u.%5u", &a, &b) < 1)
		return true;
	return a > major || (a == major && b >= minor);
}

/* ---- mounts ---------------------------------------------------------------------------------- */

static bool lacks_barriers(struct libmnt_fs *mount)
{
	char *value = NULL;
	size_t len = 0;
	if (mnt_fs_get_option(mount, "barrier", &value, &len) == 0 && len == 1)
		return *value == '0';
	return mnt_fs_get_option(mount, "nobarrier", NULL, NULL) == 0;
}

bool host_mount_of(vt_mount_table *mounts, const char *path, char type[HOST_TYPE_MAX],
		   bool *no_barrier)
{
	size_t best = 0;
	VT_MOUNT_EACH (m, mounts) {
		const char *dir = mnt_fs_get_target(m.fs);
		if (!vt_path_within(path, dir) || strlen(dir) < best)
			continue;
		best = strlen(dir);
		g_strlcpy(type, mnt_fs_get_fstype(m.fs), HOST_TYPE_MAX);
		*no_barrier = lacks_barriers(m.fs);
	}
	return best > 0;
}

const char *host_mounted_at(vt_mount_table *mounts, dev_t device)
{
	VT_MOUNT_EACH (m, mounts)
		if (mnt_fs_get_devno(m.fs) == device)
			return mnt_fs_get_target(m.fs);
	return NULL;
}

/* ---- shell scripts --------------------------------------------------------------------------- */

bool host_script_sets(const char *text, const char *variable, const char *value, bool before)
{
	size_t len = strlen(variable);
	for (const char *at = text; *at; at += strcspn(at, "\n")) {
		at += strspn(at, " \t\n");
		if (strncmp(at, "export ", 7) == 0)
			at += 7;
		if (strncmp(at, variable, len) != 0 || at[len] != '=')
			continue;
		at += len + 1 + strspn(at + len + 1, "\"'");
		before = strcspn(at, "\"' \t\n;") == strlen(value) &&
			 strncmp(at, value, strlen(value)) == 0;
	}
	return before;
}
