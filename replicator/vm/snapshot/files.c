// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/dir.h"
#include "base/os/read_file.h"
#include "base/os/spawn.h"
#include "base/text/shell.h"
#include "vm/files/file.h"
#include "vm/disks/spare.h"
#include "vm/files/tpm.h"
#include "vm/unit/dirs.h"

#define QEMU_IMG_MS 120000
#define AHEAD_S 600 /* longer than it takes until the VM uses a new overlay */

/* Reads the name of an image's base, which is "" if it has none. Returns false if it cannot. */
static bool read_base_name(const char *path, char name[VT_PATH_MAX])
{
	struct vt_image head;
	int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool is_qcow2 = vt_image_read(fd, &head, name) == 1;
	close(fd);
	return is_qcow2 && (name[0] || head.len == 0);
}

bool snapshot_is_overlay(const char *path)
{
	char base[VT_PATH_MAX];
	if (!vm_has_snapshot_name(path))
		return false;
	bool stands_alone = read_base_name(path, base) && !base[0];
	return !stands_alone;
}

struct vt_snapshot snapshot_inspect(const char *files)
{
	char time[32];
	struct stat st;
	struct vt_snapshot found = {.time = 0};
	if (vt_read_file(VT_WORD("%s/" SNAPSHOT_DIR "/" SNAPSHOT_TIME, files), time, sizeof time,
			 NULL) == 0)
		found.time = strtoll(time, NULL, 10);
	else
		found.unfinished = access(VT_WORD("%s/" SNAPSHOT_UNFINISHED_DIR, files), F_OK) == 0;
	if (!vt_snapshot_exists(&found))
		return found;
	VT_DIR_EACH (entry, files)
		if (vm_has_snapshot_name(entry.name) &&
		    fstatat(entry.dir, entry.name, &st, AT_SYMLINK_NOFOLLOW) == 0)
			found.bytes += (uint64_t)st.st_blocks * 512;
	return found;
}

/* ---- overlays -------------------------------------------------------------------------------- */

/* The name of the base is relative, so that it stays right in a backup and in a view. */
static int create_image(const char *path, const char *directory, const struct vt_layer *image,
			struct vt_fail *fail)
{
	char real[VT_PATH_MAX], output[512] = "";
	const char *format = image->format[0] ? image->format : "raw";
	uint64_t bytes;
	int rc = vt_image_disk_bytes(image->path, format, &bytes);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot read the size of %s: %s", image->path,
			       strerror(-rc));
	vm_real_path(directory, real);
	const char *name = image->path + strlen(real) + 1;
	/* QEMU would take what is before a colon for a protocol. */
	const char *base = VT_WORD("%s%s", strchr(name, ':') ? "./" : "", name);
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_CAPTURE,
				   .captured = output,
				   .cap = sizeof output};
	mode_t mask = umask(0077);
	rc = vt_run_with(ARGV("/usr/bin/qemu-img", "create", "-q", "-f", "qcow2", "-u", "-b", base,
			      "-F", format, path, VT_WORD("%" PRIu64, bytes)),
			 QEMU_IMG_MS, &how);
	umask(mask);
	if (rc != 0)
		return vt_fail(fail, -EIO, "cannot make an overlay on %s: %.*s", image->path,
			       (int)strcspn(output, "\n"), output);
	return 0;
}

/*
 * The agent starts no VM whose image was written to after an overlay on it (vm/disks/overlays.h).
 * An empty overlay is right whatever its base gets. So it is made in a folder that the agent does
 * not search, and appears with a time in the future, which its first write corrects.
 */
int snapshot_make_overlay(const char *directory, const struct vt_layer *image,
			  char overlay[VT_PATH_MAX], struct vt_fail *fail)
{
	const char *hidden = VT_WORD("%s/" VM_UNUSED_DIR, directory);
	const char *draft = VT_WORD("%s/" SNAPSHOT_DIR ".draft", hidden);
	const struct timespec later = {.tv_sec = time(NULL) + AHEAD_S};
	int len = snprintf(overlay, VT_PATH_MAX, "%s/" VM_SNAPSHOT_PREFIX "%s-%08" PRIx32 ".qcow2",
			   directory, image->target, (uint32_t)vt_random_u64());
	int rc = -ENAMETOOLONG;
	if (len < VT_PATH_MAX)
		rc = dir_make(hidden, 0755);
	if (rc == 0 && create_image(draft, directory, image, fail) < 0)
		return fail->code;
	if (rc == 0 && utimensat(AT_FDCWD, draft, (const struct timespec[]){later, later}, 0) != 0)
		rc = -errno;
	if (rc == 0)
		rc = dir_move(draft, overlay, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", overlay, strerror(-rc));
	rmdir(hidden); /* only if it is empty */
	return 0;
}

bool snapshot_base_of(const char *overlay, char base[VT_PATH_MAX])
{
	char name[VT_PATH_MAX], beside[VT_PATH_MAX];
	if (!read_base_name(overlay, name) || !name[0] ||
	    !vt_path_resolve_backing(overlay, name, beside))
		return false;
	vm_real_path(beside, base);
	return true;
}

/* ---- NVRAM and TPM --------------------------------------------------------------------------- */

/* Both paths end with the same name. */
static int copy_state(const char *from, const char *to)
{
	int source = vm_open_directory(from);
	if (source < 0)
		return source;
	int target = vm_open_directory(to);
	int rc = target;
	if (target >= 0) {
		rc = vt_tpm_copy_file(source, target, vm_file_name(from), VT_TPM_DROPPED);
		close(target);
	}
	close(source);
	return rc;
}

int snapshot_save_states(const struct def_vm *def, const char *directory, const char *folder,
			 struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *path = states.path[i];
		int rc = copy_state(path, VT_WORD("%s/%s", folder, vm_file_name(path)));
		if (rc < 0)
			return vt_fail(fail, rc, "cannot copy %s: %s", path, strerror(-rc));
	}
	return 0;
}

int snapshot_check_states(const struct def_vm *def, const char *directory, struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *copy =
		    VT_WORD("%s/" SNAPSHOT_DIR "/%s", directory, vm_file_name(states.path[i]));
		if (access(copy, R_OK) != 0)
			return vt_fail(fail, -errno, "the snapshot needs %s: %s", copy,
				       strerror(errno));
	}
	return 0;
}

/*
 * The state is restored through the spare copy, from which the other host gets a state that lies
 * outside of the unit.
 */
int snapshot_restore_states(const struct def_vm *def, const char *directory, struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *path = states.path[i], *name = vm_file_name(path);
		int rc = dir_make(VT_WORD("%s/" VM_SPARE_DIR, directory), 0711);
		if (rc >= 0)
			rc = copy_state(VT_WORD("%s/" SNAPSHOT_DIR "/%s", directory, name),
					VT_WORD("%s/" VM_SPARE_DIR "/%s", directory, name));
		if (rc >= 0)
			rc = vm_spare_restore(directory, path);
		if (rc < 0)
			return vt_fail(fail, rc, "cannot put the snapshot's %s back: %s", path,
				       strerror(-rc));
	}
	return 0;
}
