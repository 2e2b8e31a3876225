// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/disks/spare.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "vm/files/tpm.h"
#include "base/text/shell.h"
#include "vm/files/file.h"

/*
 * This mark is in the unit's tpm/. libvirt deletes it with the state, so a state without the mark
 * belongs to another TPM.
 */
#define SAME_TPM ".spared"

/* ---- which files ----------------------------------------------------------------------------- */

void vm_spare_list(const struct def_vm *def, const char *directory, struct vm_states *out)
{
	const char *name = def->tpm.old ? "tpm-00.permall" : "tpm2-00.permall";
	out->count = 0;
	if (def->tpm.emulated && !def->tpm.state[0])
		vm_states_add(out, VT_WORD("%s/" VT_TPM_DIR "/%s/%s", directory,
					   def->tpm.old ? "tpm1.2" : "tpm2", name));
	else if (def->tpm.state_is_directory)
		vm_states_add(out, VT_WORD("%s/%s", def->tpm.state, name));
	else
		vm_states_add(out, def->tpm.state);
	vm_states_add(out, def->nvram.file);
}

bool vm_spare_is_missing(const char *path)
{
	struct stat st;
	if (stat(path, &st) == 0)
		return S_ISREG(st.st_mode) && st.st_size == 0;
	return errno == ENOENT;
}

void vm_spare_record(const struct def_vm *def, const char *directory, struct vm_states *had)
{
	const struct vm_states before = *had;
	struct vm_states all;
	vm_spare_list(def, directory, &all);
	had->count = 0;
	for (unsigned i = 0; i < all.count; i++)
		if (vm_states_have(&before, all.path[i]) || !vm_spare_is_missing(all.path[i]))
			vm_states_add(had, all.path[i]);
}

static const char *copy_of(const char *directory, const char *path, char out[VM_SPARE_PATH])
{
	snprintf(out, VM_SPARE_PATH, "%s/" VM_SPARE_DIR "/%s", directory, vm_file_name(path));
	return out;
}

bool vm_spare_is_lost(const char *directory, const char *path)
{
	char copy[VM_SPARE_PATH];
	return vm_spare_is_missing(path) && vm_spare_is_missing(copy_of(directory, path, copy));
}

/* ---- copying --------------------------------------------------------------------------------- */

/* Makes the directories above the file. QEMU's and swtpm's users pass them. */
static int make_parents(const char *file)
{
	char path[VM_SPARE_PATH];
	int rc = 0;
	for (const char *end = file; rc == 0 && (end = strchr(end + 1, '/'));) {
		snprintf(path, sizeof path, "%.*s", (int)(end - file), file);
		if (access(path, F_OK) != 0)
			rc = vt_tpm_make_directory(path, 0711);
	}
	return rc;
}

/* Copies a state file; both paths end with the same name. Returns what vt_tpm_copy_file() does. */
static int copy_file(const char *from, const char *to, enum vt_tpm_old old)
{
	int rc = make_parents(to);
	if (rc < 0)
		return rc;
	int source = vm_open_directory(from);
	if (source < 0)
		return source;
	int target = vm_open_directory(to);
	if (target < 0) {
		close(source);
		return target;
	}
	rc = vt_tpm_copy_file(source, target, vm_file_name(from), old);
	close(source);
	close(target);
	return rc;
}

/*
 * Writes the path of SAME_TPM to out if that mark belongs to this state and is missing, otherwise
 * "".
 */
static void find_missing_mark(const char *directory, const char *path, char out[VM_SPARE_PATH])
{
	int len = snprintf(out, VM_SPARE_PATH, "%s/" VT_TPM_DIR, directory);
	bool ours = vt_path_inside(path, out);
	snprintf(out + len, (size_t)(VM_SPARE_PATH - len), "/" SAME_TPM);
	if (!ours || access(out, F_OK) == 0)
		out[0] = '\0';
}

static void set_mark(const char *mark)
{
	if (!mark[0])
		return;
	int fd = open(mark, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd >= 0)
		close(fd);
}

/* The copy is of another TPM than the state, unless somebody has put that back by hand. */
static int put_aside(const char *copy, char replaced[VM_SPARE_PATH])
{
	snprintf(replaced, VM_SPARE_PATH, "%.*s" VT_TPM_REPLACED "-%lld", 2 * VT_PATH_MAX + 16,
		 copy, (long long)time(NULL));
	if (rename(copy, replaced) == 0)
		return 0;
	replaced[0] = '\0';
	return errno == ENOENT ? 0 : -errno;
}

/* The copy gets the state's time once that lies so far back that the next write is sure to change
 * it. From then on neither has to be read. */
int vm_spare_update(const char *directory, const char *path, char replaced[VM_SPARE_PATH])
{
	char copy[VM_SPARE_PATH], mark[VM_SPARE_PATH];
	struct stat st, kept;
	time_t now = time(NULL);
	replaced[0] = '\0';
	if (lstat(path, &st) != 0 || !S_ISREG(st.st_mode) || st.st_size == 0)
		return 0;
	find_missing_mark(directory, path, mark);
	if (stat(copy_of(directory, path, copy), &kept) == 0 && !mark[0] &&
	    kept.st_size == st.st_size && kept.st_mtim.tv_sec == st.st_mtim.tv_sec &&
	    kept.st_mtim.tv_nsec == st.st_mtim.tv_nsec)
		return 0;
	int rc = 0;
	if (mark[0])
		rc = put_aside(copy, replaced);
	if (rc == 0)
		rc = copy_file(path, copy, VT_TPM_DROPPED);
	if (rc < 0)
		return rc == -ENOENT ? 0 : rc; /* deleted just now */
	set_mark(mark);
	if (st.st_mtim.tv_sec + 1 < now)
		utimensat(AT_FDCWD, copy, (const struct timespec[]){st.st_mtim, st.st_mtim}, 0);
	return 0;
}

int vm_spare_restore(const char *directory, const char *path)
{
	char copy[VM_SPARE_PATH], mark[VM_SPARE_PATH];
	if (vm_spare_is_missing(copy_of(directory, path, copy)))
		return 0;
	int rc = copy_file(copy, path, VT_TPM_KEPT);
	find_missing_mark(directory, path, mark);
	if (rc > 0)
		set_mark(mark);
	return rc;
}
