// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/drill/place.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/mounts/mount.h"
#include "base/marks/task.h"
#include "vm/files/tpm.h"
#include "backup/drill/end.h"
#include "vm/trial/copy.h"

const char *drill_path(const char *unit, const char *name, char out[DIR_PATH_MAX])
{
	snprintf(out, DIR_PATH_MAX, VT_DRILL_DIR "/%s%s%s", unit, name[0] ? "/" : "", name);
	return out;
}

int drill_place_make(const char *unit, struct vt_fail *fail)
{
	char path[DIR_PATH_MAX] = VT_DRILL_DIR;
	char parent[DIR_PATH_MAX], type[32] = "";
	dir_parent(parent, path);
	if (vt_mount_at(parent, type, sizeof type, NULL) == 1 && strcmp(type, VT_FUSE_SUBTYPE) == 0)
		return vt_fail(fail, -EPERM,
			       "a drill writes below %s, which is a unit's directory here", parent);
	int rc = vt_tpm_make_directory(path, 0711);
	if (rc == 0 && mkdir(drill_path(unit, "", path), 0700) != 0)
		rc = -errno;
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", path, strerror(-rc));
	return 0;
}

/*
 * QEMU's user may read neither a store nor a backup, and libvirt must not change the owner of those
 * files. With overlayfs and metacopy, a new owner is recorded only in memory. The tmpfs of the
 * upper layer is too small to take file data.
 */
int drill_mount_files(const char *unit, const char *directory, struct vt_fail *fail)
{
	char at[DIR_PATH_MAX], upper[DIR_PATH_MAX], work[DIR_PATH_MAX], options[3 * DIR_PATH_MAX];
	/* The directory is mounted by its descriptor, because its name may contain commas. */
	int lower = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (lower < 0)
		return vt_fail(fail, -errno, "cannot open %s: %s", directory, strerror(errno));
	drill_path(unit, DRILL_FILES, at);
	snprintf(options, sizeof options,
		 "lowerdir=/proc/self/fd/%d,upperdir=%s,workdir=%s,metacopy=on", lower,
		 drill_path(unit, DRILL_FILES "/upper", upper),
		 drill_path(unit, DRILL_FILES "/work", work));
	bool shown = mkdir(at, 0700) == 0 &&
		     mount("vmtwin-drill", at, "tmpfs", 0, "size=1m") == 0 &&
		     mkdir(upper, 0700) == 0 && mkdir(work, 0700) == 0 &&
		     mount("vmtwin-drill", at, "overlay",
			   MS_NODEV | MS_NOSUID | MS_NOEXEC | MS_NOATIME, options) == 0;
	int rc = 0;
	if (!shown)
		rc = vt_fail(fail, -errno,
			     "cannot mount %s at %s with overlayfs: %s; `dmesg` may say why",
			     directory, at, strerror(errno));
	close(lower);
	return rc;
}

static void unmount(const char *unit, const char *name)
{
	char path[DIR_PATH_MAX];
	while (umount2(drill_path(unit, name, path), MNT_DETACH | UMOUNT_NOFOLLOW) == 0)
		;
}

void drill_unmount_files(const char *unit)
{
	unmount(unit, DRILL_FILES);
}

int drill_grant_read_access(const char *unit, const char *path, uid_t user, struct vt_fail *fail)
{
	char at[DIR_PATH_MAX];
	size_t root_len = strlen(drill_path(unit, DRILL_FILES, at));
	snprintf(at, sizeof at, "%s", path);
	for (mode_t mode = 0400; strlen(at) >= root_len; *strrchr(at, '/') = '\0', mode = 0500)
		if (lchown(at, user, (gid_t)-1) != 0 || chmod(at, mode) != 0)
			return vt_fail(fail, -errno, "cannot give %s to QEMU's user: %s", at,
				       strerror(errno));
	return 0;
}

uint64_t drill_place_bytes(const char *unit)
{
	char path[DIR_PATH_MAX];
	struct stat st;
	uint64_t bytes = 0;
	VT_DIR_EACH (e, drill_path(unit, "", path))
		if (strstr(e.name, ".qcow2") && fstatat(e.dir, e.name, &st, 0) == 0)
			bytes += (uint64_t)st.st_blocks * 512;
	return bytes;
}

void drill_clean_up(const char *unit)
{
	char path[DIR_PATH_MAX], name[DRILL_NAME], uuid[TRIAL_UUID];
	struct vt_fail ignored;
	drill_kill(unit);
	if (vt_tpm_place(path, trial_uuid(drill_name(unit, name), uuid)) == 0)
		dir_remove_tree(path, &ignored);
	drill_unmount_files(unit);
	unmount(unit, DRILL_SOURCE);
	dir_remove_tree(drill_path(unit, "", path), &ignored);
}

void drill_clean_up_all(void)
{
	VT_DIR_EACH (e, VT_DRILL_DIR) {
		int task = vt_task_begin(e.name, VT_TASK_DRILL);
		if (task < 0)
			continue;
		drill_clean_up(e.name);
		close(task);
	}
}
