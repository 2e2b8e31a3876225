// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/saved_memory.h"

#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <libvirt/virterror.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/files/stamp.h"
#include "base/logs/unit_log.h"
#include "base/text/shell.h"
#include "base/unit_paths.h"
#include "vm/inventory/images.h"
#include "vm/unit/dirs.h"

#define ATTRIBUTE "user.vmtwin.disks"
#define SUM_TEXT 17
#define FILE_OF(dom) VT_WORD(VM_SAVE_DIR "/%s.save", virDomainGetName(dom))

static struct image_stamp stamp_of(const struct stat *st)
{
	return images_stamp((uint64_t)st->st_size, st->st_mtim);
}

static uint64_t sum_paths(const struct def_vm *def, struct vt_disks where)
{
	uint64_t sum = 0;
	struct vt_walk walk = vt_layers_of(def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		if (l->disk->written && vt_layer_is_top(l))
			sum += vt_stamp(0, l->path, strlen(l->path));
	return sum;
}

/*
 * Sums up the stamps of all layers that the saved guest has. Returns false if one of them was
 * written after the save, or has no stamp, as a device or a network disk; or if the VM is defined
 * with other images now, as after a snapshot.
 */
static bool sum_disks(virDomainPtr dom, struct vt_disks where, char text[SUM_TEXT])
{
	struct stat saved, st;
	uint64_t sum = 0;
	g_autofree char *xml = virDomainManagedSaveGetXMLDesc(dom, 0);
	DEF_AUTO struct def_vm def = def_read(xml);
	DEF_AUTO struct def_vm defined = def_query(dom, VIR_DOMAIN_XML_INACTIVE);
	if (!def.valid || !defined.valid || sum_paths(&def, where) != sum_paths(&defined, where) ||
	    stat(FILE_OF(dom), &saved) != 0)
		return false;
	struct vt_walk walk = vt_layers_of(&def, where);
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));) {
		if (!l->disk->written)
			continue;
		if (!l->path[0] || l->error || stat(l->now, &st) != 0 || !S_ISREG(st.st_mode) ||
		    stamp_of(&st).written_ns > stamp_of(&saved).written_ns)
			return false;
		const int64_t stamp[] = {st.st_size, stamp_of(&st).written_ns};
		sum = vt_stamp(vt_stamp(sum, l->path, strlen(l->path)), stamp, sizeof stamp);
	}
	snprintf(text, SUM_TEXT, "%016" PRIx64, sum);
	return true;
}

enum vm_memory vm_memory_judge(virDomainPtr dom, struct vt_disks where)
{
	char now[SUM_TEXT], recorded[SUM_TEXT] = "";
	if (virDomainHasManagedSaveImage(dom, 0) != 1)
		return VM_MEMORY_NONE;
	if (!sum_disks(dom, where, now))
		return VM_MEMORY_STALE;
	if (getxattr(FILE_OF(dom), ATTRIBUTE, recorded, sizeof recorded - 1) < 0)
		return VM_MEMORY_UNRECORDED;
	return strcmp(now, recorded) == 0 ? VM_MEMORY_FITS : VM_MEMORY_STALE;
}

void vm_memory_record(virDomainPtr dom, struct vt_disks where)
{
	char sum[SUM_TEXT];
	if (virDomainHasManagedSaveImage(dom, 0) == 1 && sum_disks(dom, where, sum))
		setxattr(FILE_OF(dom), ATTRIBUTE, sum, strlen(sum), XATTR_CREATE);
}

void vm_memory_spend(virDomainPtr dom)
{
	setxattr(FILE_OF(dom), ATTRIBUTE, "spent", strlen("spent"), 0);
}

/* libvirt insists on deleting the file itself, so that gets a second name first. */
static int keep_file(virDomainPtr dom, const char *folder, const struct stat *st)
{
	g_autoptr(GDateTime) saved = g_date_time_new_from_unix_utc(st->st_mtime);
	g_autofree char *name = g_date_time_format(saved, "%Y%m%d-%H%M%S");
	int rc = dir_make(VM_SAVE_ASIDE_DIR, 0700);
	if (rc == 0)
		rc = dir_make(folder, 0700);
	if (rc < 0)
		return rc;
	if (link(FILE_OF(dom), VT_WORD("%s/%s", folder, name)) != 0 && errno != EEXIST)
		return -errno;
	return dir_flush(folder);
}

int vm_memory_set_aside(virDomainPtr dom, const char *unit, struct vt_fail *fail)
{
	struct stat st;
	const char *folder = VT_WORD(VM_SAVE_ASIDE_DIR "/%s", virDomainGetName(dom));
	int rc = 0;
	if (stat(FILE_OF(dom), &st) == 0)
		rc = keep_file(dom, folder, &st);
	if (rc < 0)
		return vt_fail(fail, rc, "it cannot be kept in %s: %s", folder, strerror(-rc));
	if (virDomainManagedSaveRemove(dom, 0) != 0)
		return vt_fail(fail, -EIO, "%s", virGetLastErrorMessage());
	if (unit)
		vt_unit_log_add(VT_UNIT_LOG(unit),
				VT_WORD("the VM's saved memory (managedsave) is set aside, because "
					"it may not fit its disks any more; see `%s`",
					VT_SHELL("vmtwin", "leftovers", unit)));
	return 0;
}
