// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/backups/restore/swap.h"

#include <dirent.h>
#include <errno.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "base/text/shell.h"
#include "base/process/spawn.h"

const char *restore_old_files_path(const struct job_backup *backup, const char *directory,
				   char out[DIR_PATH_MAX])
{
	char stamp[32] = "";
	struct tm tm;
	if (gmtime_r(&(time_t){backup->replaced}, &tm))
		strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", &tm);
	snprintf(out, DIR_PATH_MAX, "%s/" VM_RESTORE_KEPT "%s", directory, stamp);
	return out;
}

static bool has(const char *directory, const char *name)
{
	struct stat st;
	return lstat(VT_WORD("%s/%s", directory, name), &st) == 0;
}

bool restore_has_prepared(const char *files)
{
	return has(files, RESTORE_READY) || has(files, RESTORE_INCOMING);
}

static int move(const char *from, const char *to, struct vt_fail *fail)
{
	int rc = dir_move(from, to, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot rename %s to %s: %s", from, to, strerror(-rc));
	return 0;
}

/*
 * Moves the entries of `from` to `to`. The file `definition` is moved first if `first` is set, and
 * otherwise last.
 */
static int move_all(const char *from, const char *to, const char *definition, bool first,
		    struct vt_fail *fail)
{
	struct dirent **entry;
	int rc = 0, count = scandir(from, &entry, NULL, alphasort);
	if (count < 0)
		return vt_fail(fail, -errno, "cannot read %s: %s", from, strerror(errno));
	for (int i = 0; i < 2 * count && rc == 0; i++) {
		const char *name = entry[i < count ? i : i - count]->d_name;
		bool stays = g_strv_contains(ARGV(".", "..", VM_UNUSED_DIR, JOB_RECORD), name);
		bool early = (strcmp(name, definition) == 0) == first;
		if (!stays && early == (i < count))
			rc = move(VT_WORD("%s/%s", from, name), VT_WORD("%s/%s", to, name), fail);
	}
	while (count > 0)
		free(entry[--count]);
	free(entry);
	return rc;
}

static int move_aside(const struct job_backup *backup, const char *directory,
		      const char *definition, struct vt_fail *fail)
{
	char kept[DIR_PATH_MAX];
	int rc = dir_make(restore_old_files_path(backup, directory, kept), 0700);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", kept, strerror(-rc));
	rc = move_all(directory, kept, definition, true, fail);
	if (rc < 0)
		return rc;
	return move(VT_WORD("%s/" RESTORE_READY, directory),
		    VT_WORD("%s/" RESTORE_INCOMING, directory), fail);
}

int restore_swap(const struct job_backup *backup, const char *directory, struct vt_fail *fail)
{
	const char *definition = VT_WORD("%s.xml", backup->domain);
	const char *incoming = VT_WORD("%s/" RESTORE_INCOMING, directory);
	if (has(directory, RESTORE_READY) && move_aside(backup, directory, definition, fail) < 0)
		return fail->code;
	return move_all(incoming, directory, definition, false, fail);
}
