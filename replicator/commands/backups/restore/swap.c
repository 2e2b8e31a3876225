// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/backups/restore/swap.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <sys/stat.h>

#include "base/data/kv.h"
#include "base/os/replace.h"
#include "base/text/shell.h"

static void take(const struct vt_kv *kv, const char *key, char *out, size_t cap)
{
	const char *value = vt_kv_get(kv, key);
	snprintf(out, cap, "%s", value ? value : "");
}

bool restore_mark_read(struct restore_mark *mark, const char *files, const char *name)
{
	char bytes[VT_KV_MAX];
	struct vt_kv kv;
	int fd =
	    open(VT_WORD("%s/%s", files, name), O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	ssize_t len = read(fd, bytes, sizeof bytes);
	close(fd);
	if (len <= 0 || vt_kv_decode(&kv, bytes, (size_t)len) < 0)
		return false;
	*mark = (struct restore_mark){.begun = vt_kv_long(&kv, "begun", 0),
				      .new_vm = vt_kv_long(&kv, "new", 0),
				      .starts = vt_kv_long(&kv, "starts", 0)};
	take(&kv, "source", mark->source, sizeof mark->source);
	take(&kv, "unit", mark->unit, sizeof mark->unit);
	take(&kv, "domain", mark->domain, sizeof mark->domain);
	return true;
}

int restore_mark_write(const struct restore_mark *mark, const char *files, const char *name,
		       struct vt_fail *fail)
{
	struct vt_kv kv;
	vt_kv_init(&kv);
	vt_kv_add(&kv, "source", "%s", mark->source);
	vt_kv_add(&kv, "unit", "%s", mark->unit);
	vt_kv_add(&kv, "domain", "%s", mark->domain);
	vt_kv_add(&kv, "begun", "%lld", (long long)mark->begun);
	vt_kv_add(&kv, "new", "%d", mark->new_vm);
	vt_kv_add(&kv, "starts", "%d", mark->starts);
	int dir = open(files, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc;
	if (dir < 0) {
		rc = -errno;
	} else {
		rc = vt_replace_file(dir, name, kv.bytes, kv.len);
		close(dir);
	}
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s/%s: %s", files, name, strerror(-rc));
	return 0;
}

const char *restore_old_files_path(const struct restore_mark *mark, const char *directory,
				   char out[DIR_PATH_MAX])
{
	char stamp[32] = "";
	struct tm tm;
	if (gmtime_r(&mark->begun, &tm))
		strftime(stamp, sizeof stamp, "%Y%m%dT%H%M%SZ", &tm);
	snprintf(out, DIR_PATH_MAX, "%s/" VM_RESTORE_KEPT "%s", directory, stamp);
	return out;
}

static bool has(const char *directory, const char *name)
{
	struct stat st;
	return lstat(VT_WORD("%s/%s", directory, name), &st) == 0;
}

bool restore_can_resume(const char *files)
{
	return vm_is_half_restored(files) &&
	       (has(files, RESTORE_READY) || has(files, RESTORE_INCOMING));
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
		bool stays = strcmp(name, ".") == 0 || strcmp(name, "..") == 0 ||
			     strcmp(name, VM_UNUSED_DIR) == 0 || strcmp(name, VM_RESTORING) == 0;
		bool early = (strcmp(name, definition) == 0) == first;
		if (!stays && early == (i < count))
			rc = move(VT_WORD("%s/%s", from, name), VT_WORD("%s/%s", to, name), fail);
	}
	while (count > 0)
		free(entry[--count]);
	free(entry);
	return rc;
}

static int move_aside(const struct restore_mark *mark, const char *directory,
		      const char *definition, struct vt_fail *fail)
{
	char kept[DIR_PATH_MAX];
	int rc = dir_make(restore_old_files_path(mark, directory, kept), 0700);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", kept, strerror(-rc));
	rc = move_all(directory, kept, definition, true, fail);
	if (rc < 0)
		return rc;
	return move(VT_WORD("%s/" RESTORE_READY, directory),
		    VT_WORD("%s/" RESTORE_INCOMING, directory), fail);
}

int restore_swap(const struct restore_mark *mark, const char *directory, struct vt_fail *fail)
{
	const char *definition = VT_WORD("%s.xml", mark->domain);
	const char *incoming = VT_WORD("%s/" RESTORE_INCOMING, directory);
	int rc = 0;
	if (has(directory, RESTORE_READY))
		rc = move_aside(mark, directory, definition, fail);
	if (rc < 0)
		return rc;
	rc = move_all(incoming, directory, definition, false, fail);
	if (rc < 0)
		return rc;
	return move(VT_WORD("%s/" VM_RESTORING, directory), VT_WORD("%s/" VM_RESTORED, directory),
		    fail);
}
