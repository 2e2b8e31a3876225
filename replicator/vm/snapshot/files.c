// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/files.h"

#include <errno.h>
#include <unistd.h>

#include "base/files/replace.h"
#include "vm/definition/portable.h"
#include "vm/disks/disks.h"
#include "vm/disks/spare.h"
#include "vm/files/file.h"
#include "vm/files/tpm.h"
#include "vm/inventory/next_start.h"
#include "vm/job/old_marks.h"
#include "vm/unit/dirs.h"

/* ---- the folder ------------------------------------------------------------------------------ */

/* Returns xml with each disk on the image below vmtwin's overlays (state.h). The caller frees it.
 */
static char *without_overlays(const struct records *r, const char *xml)
{
	bool changed = false;
	DEF_AUTO struct def_vm def = def_read(xml);
	for (const struct inventory_want *want = records_wants(r, &def); want; want = want->next) {
		const struct inventory_layer *base = NULL;
		for (const struct inventory_layer *layer =
			 inventory_layer_in(inventory_disk_with(r->inventory, want->path),
					    want->path);
		     layer; layer = layer->below)
			if (layer->made_for)
				base = layer->below;
		if (base)
			records_enter_image(r, def_disk(&def, want->target), base->path,
					    base->format);
		changed |= base != NULL;
	}
	if (changed)
		return vm_disks_format_xml(def.doc);
	return g_strdup(xml);
}

/* Once it is not alone, the place of a snapshot of 0.5.0 must not depend on the inventory. */
static int label_first(struct records *r, const struct snapshot_line *line, struct vt_fail *fail)
{
	for (unsigned i = 0; i < line->shown.count; i++) {
		struct snapshot_label known = line->label[i], written;
		if (snapshot_read_label(r->where.at, known.folder, &written, fail) < 0)
			return fail->code;
		if (written.number)
			continue;
		if (!known.number)
			known.number = ++r->inventory->last_snapshot;
		int rc = snapshot_write_label(r->where.at, &known);
		if (rc < 0)
			return vt_fail(fail, rc, "cannot write into %s: %s",
				       SNAPSHOT_FOLDER(r->where.at, &known), strerror(-rc));
	}
	return 0;
}

static int write_folder(const struct records *r, const struct snapshot_label *label,
			const char *xml, struct vt_fail *fail)
{
	const char *folder = SNAPSHOT_FOLDER(r->where.at, label);
	g_autofree char *bare = without_overlays(r, xml);
	g_autofree char *portable = NULL;
	if (bare)
		portable = vm_portable(bare);
	int rc = -ENOMEM;
	if (portable)
		rc = dir_make(folder, 0700);
	if (rc == 0)
		rc = snapshot_write_label(r->where.at, label);
	if (rc == 0)
		rc = vt_put_file(folder, SNAPSHOT_DEFINITION, portable, 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write into %s: %s", folder, strerror(-rc));
	return 0;
}

int snapshot_begin_folder(struct records *r, struct snapshot_label *label, const char *xml,
			  struct vt_fail *fail)
{
	struct snapshot_line line;
	struct inventory *inventory = r->inventory;
	if (snapshot_read_line(r, &line, fail) < 0)
		return fail->code;
	const struct snapshot_label *newest = snapshot_find(&line, NULL);
	if (newest)
		inventory->last_snapshot = MAX(inventory->last_snapshot, newest->number);
	if (label_first(r, &line, fail) < 0)
		return fail->code;
	label->number = ++inventory->last_snapshot;
	if (newest)
		snprintf(label->folder, sizeof label->folder, SNAPSHOT_DIR ".%u", label->number);
	else
		snprintf(label->folder, sizeof label->folder, SNAPSHOT_DIR);
	return write_folder(r, label, xml, fail);
}

int snapshot_finish_folder(const char *folder, struct vt_fail *fail)
{
	int rc = vt_put_file(folder, SNAPSHOT_TIME, VT_WORD("%lld\n", (long long)time(NULL)), 0600);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot complete %s: %s", folder, strerror(-rc));
	return 0;
}

int snapshot_give_up_folder(const char *folder, struct vt_fail *fail)
{
	int rc = dir_unlink(folder, SNAPSHOT_TIME);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot remove %s/" SNAPSHOT_TIME ": %s", folder,
			       strerror(-rc));
	return 0;
}

int snapshot_remove_unfinished(const struct records *r, struct vt_fail *fail)
{
	struct snapshot_line line;
	if (snapshot_read_line(r, &line, fail) < 0)
		return fail->code;
	for (const struct snapshot_label *l = line.label; l < line.label + line.shown.count; l++) {
		const char *folder = SNAPSHOT_FOLDER(r->where.at, l);
		if (!l->shown.time && dir_kind(folder) != DIR_ABSENT &&
		    dir_remove_tree(folder, fail) < 0)
			return fail->code;
	}
	return job_old_snapshot_remove(r->where.at, fail);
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

/* As at a start, the spare copy stands in for a state that is missing, or may be outdated here. */
static bool needs_spare(const struct records *r, const char *path)
{
	return vm_spare_is_missing(path) ||
	       (vt_layers_locate(r->where, path).place == VT_LOCAL && !records_ran_here(r) &&
		vm_states_have(&r->inventory->states, path));
}

int snapshot_save_states(const struct records *r, const struct def_vm *def, const char *folder,
			 struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, r->where.directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *path = states.path[i], *name = vm_file_name(path);
		const char *spare = VT_WORD("%s/" VM_SPARE_DIR "/%s", r->where.directory, name);
		if (!def->live && needs_spare(r, path))
			path = spare;
		int rc = copy_state(path, VT_WORD("%s/%s", folder, name));
		if (rc < 0)
			return vt_fail(fail, rc, "cannot copy %s: %s", path, strerror(-rc));
	}
	return 0;
}

int snapshot_check_states(const struct def_vm *def, const char *directory, const char *folder,
			  struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *copy = VT_WORD("%s/%s", folder, vm_file_name(states.path[i]));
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
int snapshot_restore_states(const struct def_vm *def, const char *directory, const char *folder,
			    struct vt_fail *fail)
{
	struct vm_states states;
	vm_spare_list(def, directory, &states);
	for (unsigned i = 0; i < states.count; i++) {
		const char *path = states.path[i], *name = vm_file_name(path);
		int rc = dir_make(VT_WORD("%s/" VM_SPARE_DIR, directory), 0711);
		if (rc >= 0)
			rc = copy_state(VT_WORD("%s/%s", folder, name),
					VT_WORD("%s/" VM_SPARE_DIR "/%s", directory, name));
		if (rc >= 0)
			rc = vm_spare_restore(directory, path);
		if (rc < 0)
			return vt_fail(fail, rc, "cannot put the snapshot's %s back: %s", path,
				       strerror(-rc));
	}
	return 0;
}
