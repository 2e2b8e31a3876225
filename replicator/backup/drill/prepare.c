// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Builds the definition of a drill's VM. It starts from the definition that a takeover would use,
 * and redirects it to overlays and to copies of the NVRAM and the TPM.
 */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/spawn.h"
#include "vm/files/file.h"
#include "vm/disks/lacks.h"
#include "vm/files/memory.h"
#include "vm/inventory/next_start.h"
#include "vm/disks/spare.h"
#include "vm/files/tpm.h"
#include "vm/disks/volume.h"
#include "backup/drill/internal.h"
#include "backup/drill/rules.h"
#include "vm/job/record.h"

#define QEMU_IMG_MS 60000

struct making {
	const struct drill *drill;
	struct trial_launch *launch;
	struct vt_fail *fail;
	struct vm_states had;	/* as in the inventory */
	char root[VT_PATH_MAX]; /* the unit's directory without symbolic links */
	char files[DIR_PATH_MAX];
	xmlNode *image; /* the lowest layer so far; NULL: this disk is left out */
	unsigned overlays;
};

/*
 * Returns where the drill finds a file that the definition names: `out` for a file of the unit, and
 * otherwise `path` itself.
 */
static const char *locate(const struct making *m, const char *path, char out[VM_SPARE_PATH])
{
	const char *root = vt_path_inside(path, m->root) ? m->root : m->drill->conf->directory;
	if (!vt_path_inside(path, root))
		return path;
	snprintf(out, VM_SPARE_PATH, "%s%s", m->files, path + strlen(root));
	return out;
}

/* ---- the definition -------------------------------------------------------------------------- */

static char *read_definition(struct making *m)
{
	RECORDS_AUTO struct records *records = records_of_unit(m->drill->conf, m->files, NULL);
	char *xml = records_next_definition(records, m->fail);
	m->had = records->inventory->states;
	if (!xml && m->fail->code != -EPERM)
		m->fail->code = DRILL_BROKEN;
	return xml;
}

static int check_memory(const struct making *m, const struct def_vm *def)
{
	uint64_t needed = drill_needs_kib(def->memory_kib);
	uint64_t available = vm_number_in("/proc/meminfo", "MemAvailable:");
	if (needed > available)
		return vt_fail(m->fail, -ENOMEM,
			       "it needs %" PRIu64 " MiB of memory, but only %" PRIu64
			       " MiB are available; free some, or move a VM away",
			       needed >> 10, available >> 10);
	return 0;
}

/* ---- small files ----------------------------------------------------------------------------- */

/* A kernel or firmware in the unit is copied, because libvirt would change its owner. */
static int copy_boot_files(const struct making *m, const struct def_vm *def)
{
	static const char *const names[] = {"kernel", "initrd", "dtb", "shim", "loader"};
	char from[VM_SPARE_PATH], to[DIR_PATH_MAX];
	for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
		xmlNode *n = vt_xml_child(vt_xml_child(def->node, "os"), names[i]);
		if (locate(m, vt_xml_text(n), from) != from)
			continue;
		if (!trial_copy_file(from, drill_path(m->drill->unit, names[i], to)))
			return vt_fail(m->fail, DRILL_BROKEN, "%s cannot be read", vt_xml_text(n));
		xmlNodeSetContent(n, (const xmlChar *)to);
	}
	return 0;
}

/* Creates libvirt's directory for the copy's TPM, and returns the path of the state file in it. */
static const char *tpm_file(const struct making *m, bool old, char out[DIR_PATH_MAX])
{
	char place[VT_PATH_MAX], uuid[TRIAL_UUID];
	vt_tpm_place(place, trial_uuid(m->launch->how.name, uuid));
	int len = snprintf(out, DIR_PATH_MAX, "%s/%s", place, old ? "tpm1.2" : "tpm2");
	vt_tpm_make_directory(VT_TPM_LIBVIRT, 0711);
	vt_tpm_make_directory(place, 0711);
	vt_tpm_make_directory(out, 0700);
	snprintf(out + len, (size_t)(DIR_PATH_MAX - len), "/tpm%s-00.permall", old ? "" : "2");
	return out;
}

/*
 * As in a real start, the spare copy replaces a TPM or NVRAM state that is missing or belongs to
 * another host. If the VM has never had that state, libvirt creates it.
 */
static int copy_states(const struct making *m, const struct def_vm *def)
{
	char own[VM_SPARE_PATH], spare[2 * VM_SPARE_PATH], tpm[DIR_PATH_MAX];
	struct vm_states all;
	vm_spare_list(def, m->drill->conf->directory, &all);
	for (unsigned i = 0; i < all.count; i++) {
		const char *path = all.path[i], *from = locate(m, path, own);
		const char *to = strcmp(path, def->nvram.file) == 0
				     ? m->launch->how.nvram
				     : tpm_file(m, def->tpm.old, tpm);
		snprintf(spare, sizeof spare, "%s/" VM_SPARE_DIR "/%s", m->files,
			 vm_file_name(path));
		if (!trial_copy_file(from == own ? own : spare, to) &&
		    !trial_copy_file(from == own ? spare : path, to) &&
		    vm_states_have(&m->had, path))
			return vt_fail(m->fail, DRILL_BROKEN,
				       "the VM's TPM or NVRAM is gone: neither %s nor its spare "
				       "copy can be read",
				       path);
	}
	return 0;
}

/* ---- disks ----------------------------------------------------------------------------------- */

/* qemu-img is not given the backing image, because it would follow the file names in that image. */
static int make_overlay(const struct making *m, const char *base, bool qcow2, const char *path)
{
	char size[32];
	uint64_t bytes;
	if (vt_image_disk_bytes(base, qcow2 ? "qcow2" : "raw", &bytes) < 0)
		return vt_fail(m->fail, DRILL_BROKEN, "the image %s is damaged or cannot be read",
			       vm_file_name(base));
	snprintf(size, sizeof size, "%" PRIu64, bytes);
	if (vt_run(ARGV("/usr/bin/qemu-img", "create", "-q", "-f", "qcow2", path, size),
		   QEMU_IMG_MS, NULL, 0) != 0)
		return vt_fail(m->fail, -EIO, "the overlay %s cannot be made", path);
	return 0;
}

static void add_layer(struct making *m, const struct vt_layer *l, bool overlay)
{
	char own[VM_SPARE_PATH], name[32], path[DIR_PATH_MAX];
	const char *file = locate(m, l->path, own),
		   *format = l->format[0] || l->depth > 0 ? l->format : "raw";
	xmlNode *copy = m->launch->copy;
	if (overlay) {
		snprintf(name, sizeof name, "disk%u.qcow2", ++m->overlays);
		if (make_overlay(m, file, strcmp(format, "qcow2") == 0,
				 drill_path(m->drill->unit, name, path)) < 0)
			return;
		m->image = trial_add_image(copy, l->disk->image.node, path, "qcow2");
	}
	if (m->image)
		m->image = trial_add_backing(m->image, file, format);
	else
		m->image = trial_add_image(copy, l->disk->image.node, file, format);
	if (file == own &&
	    drill_grant_read_access(m->drill->unit, file, m->launch->user, m->fail) == 0)
		trial_keep_labels(copy, &m->launch->how, m->image);
}

static void take_layer(struct making *m, const struct vt_layer *l)
{
	if (vt_layer_is_top(l))
		m->image = NULL;
	if (m->fail->code != 0 || l->copy || (!m->image && !vt_layer_is_top(l)))
		return;
	enum drill_use use = drill_use_of(l);
	if (use == DRILL_LEAVE_OUT)
		m->drill->on_event(m->drill, DRILL_LEAVES_OUT, l->target);
	else if (use == DRILL_MISSING)
		vt_fail(m->fail, DRILL_BROKEN, "disk %s needs %s: %s", l->target, l->name,
			strerror(l->error));
	else if (use == DRILL_UNFIT)
		vt_fail(m->fail, -ENOTSUP,
			"disk %s cannot be used in a drill: it must consist of plain raw or qcow2 "
			"files that libvirt does not encrypt",
			l->target);
	else
		add_layer(m, l, use == DRILL_OVERLAY);
}

/* Makes DRILL_FILES read-only, and lets QEMU's user enter the drill's directory. */
static int hand_over(const struct making *m)
{
	char path[DIR_PATH_MAX];
	drill_path(m->drill->unit, "", path);
	if (mount(NULL, m->files, NULL,
		  MS_REMOUNT | MS_BIND | MS_RDONLY | MS_NODEV | MS_NOSUID | MS_NOEXEC, NULL) != 0 ||
	    chown(path, 0, m->launch->group) != 0 || chmod(path, 0710) != 0)
		return vt_fail(m->fail, -errno, "cannot open %s to QEMU: %s", path,
			       strerror(errno));
	return 0;
}

int drill_prepare(const struct drill *d, struct trial_launch *launch, struct vt_fail *fail)
{
	struct making m = {.drill = d, .launch = launch, .fail = fail};
	vm_real_path(d->conf->directory, m.root);
	drill_path(d->unit, DRILL_FILES, m.files);
	if (job_record_has_mixed_files(d->files))
		return vt_fail(fail, -EBUSY,
			       "a restore is under way or half done; finish it first");
	if (drill_mount_files(d->unit, d->files, fail) != 0)
		return fail->code;
	g_autofree char *xml = read_definition(&m);
	if (!xml)
		return fail->code;
	DEF_AUTO struct def_vm def = def_read(xml);
	if (!def.valid)
		return vt_fail(fail, DRILL_BROKEN, "%s.xml is not the XML of a domain",
			       d->conf->domain);
	if (check_memory(&m, &def) < 0 || copy_boot_files(&m, &def) < 0 ||
	    copy_states(&m, &def) < 0)
		return fail->code;
	if (!trial_build_definition(launch, &def))
		return vt_fail(fail, -ENOMEM, "out of memory");
	const struct vt_disks where =
	    vt_disks_with_volumes(launch->conn, d->conf->directory, m.files);
	/* S14: a missing file of the unit fails the drill, even if the copy does not use it. */
	for (const struct vm_missing_file *l = vm_find_missing_files(&def, where, &m.had); l;
	     l = l->next)
		if (l->place == VT_IN_UNIT)
			return vt_fail(fail, DRILL_BROKEN, "%s needs %s: %s", l->of, l->name,
				       strerror(l->error));
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		take_layer(&m, l);
	if (fail->code == 0 && m.overlays == 0)
		return vt_fail(fail, -ENOENT, "%s.xml names no disk in %s, so it is another VM's",
			       d->conf->domain, d->conf->directory);
	if (fail->code != 0)
		return fail->code;
	return hand_over(&m);
}
