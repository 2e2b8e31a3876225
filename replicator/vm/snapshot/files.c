// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/files.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/read_file.h"
#include "base/os/replace.h"
#include "base/text/shell.h"
#include "vm/definition/portable.h"
#include "vm/disks/spare.h"
#include "vm/files/file.h"
#include "vm/files/tpm.h"
#include "vm/job/old_marks.h"
#include "vm/snapshot/overlays.h"
#include "vm/unit/dirs.h"

#define FOLDER(directory) VT_WORD("%s/" SNAPSHOT_DIR, directory)

static uint64_t bytes_of_overlays(const struct records *r)
{
	struct stat st;
	uint64_t bytes = 0;
	for (const struct inventory_disk *disk = r->inventory->disks; disk; disk = disk->next)
		for (const struct inventory_layer *layer = disk->top; layer; layer = layer->below)
			if (layer->made_for &&
			    stat(vt_layers_locate(r->where, layer->path).now, &st) == 0)
				bytes += (uint64_t)st.st_blocks * 512;
	return bytes;
}

struct vt_snapshot snapshot_inspect(const struct records *r)
{
	char time[32];
	struct vt_snapshot found = {.time = 0};
	if (vt_read_file(VT_WORD("%s/" SNAPSHOT_TIME, FOLDER(r->where.at)), time, sizeof time,
			 NULL) == 0)
		found.time = strtoll(time, NULL, 10);
	if (!found.time)
		found.unfinished = snapshot_disk_to_merge(r) ||
				   dir_kind(FOLDER(r->where.at)) > DIR_ABSENT ||
				   job_old_snapshot_exists(r->where.at);
	if (vt_snapshot_exists(&found))
		found.bytes = bytes_of_overlays(r);
	return found;
}

struct vt_snapshot snapshot_of(const struct vt_unitconf *unit, const char *files)
{
	RECORDS_AUTO struct records *r = records_of_unit(unit, files, NULL);
	return snapshot_inspect(r);
}

/* ---- the folder ------------------------------------------------------------------------------ */

int snapshot_begin_folder(const char *directory, const char *xml, struct vt_fail *fail)
{
	const char *folder = FOLDER(directory);
	g_autofree char *portable = vm_portable(xml);
	int rc = -ENOMEM;
	if (portable)
		rc = dir_make(folder, 0700);
	if (rc == 0)
		rc = vt_put_file(folder, SNAPSHOT_DEFINITION, portable, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write into %s: %s", folder, strerror(-rc));
	return 0;
}

int snapshot_finish_folder(const char *directory, struct vt_fail *fail)
{
	const char *folder = FOLDER(directory);
	int rc = vt_put_file(folder, SNAPSHOT_TIME, VT_WORD("%lld\n", (long long)time(NULL)), 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot complete %s: %s", folder, strerror(-rc));
	return 0;
}

int snapshot_give_up_folder(const char *directory, struct vt_fail *fail)
{
	int rc = dir_unlink(FOLDER(directory), SNAPSHOT_TIME);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot remove %s/" SNAPSHOT_TIME ": %s",
			       FOLDER(directory), strerror(-rc));
	return 0;
}

int snapshot_remove_folder(const char *directory, struct vt_fail *fail)
{
	if (dir_kind(FOLDER(directory)) != DIR_ABSENT &&
	    dir_remove_tree(FOLDER(directory), fail) < 0)
		return fail->code;
	return job_old_snapshot_remove(directory, fail);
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

int snapshot_save_states(const struct def_vm *def, const char *directory, struct vt_fail *fail)
{
	const char *folder = FOLDER(directory);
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
