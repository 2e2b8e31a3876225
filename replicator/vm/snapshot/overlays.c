// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/snapshot/overlays.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "vm/disks/restoring.h"
#include "vm/unit/dirs.h"

#define QEMU_IMG_MS 120000
#define TABLES_SHARE 1000 /* a qcow2 image needs less than one part in so many for its tables */

bool snapshot_covers(const struct def_disk *disk)
{
	return disk->lasting && !disk->no_snapshot;
}

/* ---- making them ----------------------------------------------------------------------------- */

struct snapshot_overlay *snapshot_plan_overlay(const struct records *r,
					       const struct snapshot_label *snapshot,
					       const char *target, const char *base,
					       const char *format)
{
	struct inventory *inventory = r->inventory;
	struct snapshot_overlay *overlay = inventory_alloc(inventory, sizeof *overlay);
	const char *path = VT_WORD("%s/%s-%s-%08" PRIx32 ".qcow2", r->where.directory,
				   snapshot->folder, target, (uint32_t)vt_random_u64());
	overlay->target = inventory_text(inventory, target);
	overlay->path = inventory_text(inventory, path);
	overlay->base = inventory_text(inventory, base);
	overlay->base_format = inventory_text(inventory, format[0] ? format : "raw");
	return overlay;
}

/* A relative name stays right in a backup and in a view. */
const char *snapshot_name_of_base(const struct records *r, const char *above, const char *base)
{
	g_autofree char *folder = g_path_get_dirname(above);
	if (!vt_path_inside(base, folder))
		return base;
	const char *name = base + strlen(folder) + 1;
	/* QEMU would take what is before a colon for a protocol. */
	return inventory_text(r->inventory, VT_WORD("%s%s", strchr(name, ':') ? "./" : "", name));
}

/* Runs `qemu-img create` for a file that only root can read. Returns false with its words in said.
 */
static bool create_image(const char *const *words, char said[VT_SHELL_MAX])
{
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_CAPTURE,
				   .captured = said,
				   .cap = VT_SHELL_MAX};
	mode_t mask = umask(0077);
	int code = vt_run_with(words, QEMU_IMG_MS, &how);
	umask(mask);
	said[strcspn(said, "\n")] = '\0';
	return code == 0;
}

/* An image that is half made lies in a folder in which no image is looked for. */
static int begin_draft(const struct records *r, char draft[DIR_PATH_MAX], struct vt_fail *fail)
{
	const char *folder = VT_WORD("%s/" VM_UNUSED_DIR, r->where.directory);
	int rc = dir_make(folder, 0755);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", folder, strerror(-rc));
	return dir_join(draft, folder, SNAPSHOT_DIR ".draft");
}

static void end_draft(const struct records *r, const char *draft)
{
	unlink(draft);
	rmdir(VT_WORD("%s/" VM_UNUSED_DIR, r->where.directory)); /* only if it is empty */
}

static int make_overlay(const struct records *r, const struct snapshot_overlay *overlay,
			const char *draft, struct vt_fail *fail)
{
	char said[VT_SHELL_MAX] = "";
	uint64_t bytes;
	int rc = vt_image_disk_bytes(overlay->base, overlay->base_format, &bytes);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot read the size of %s: %s", overlay->base,
			       strerror(-rc));
	const char *base = snapshot_name_of_base(r, overlay->path, overlay->base);
	if (!create_image(ARGV("/usr/bin/qemu-img", "create", "-q", "-f", "qcow2", "-u", "-b", base,
			       "-F", overlay->base_format, draft, VT_WORD("%" PRIu64, bytes)),
			  said))
		return vt_fail(fail, -EIO, "cannot make an overlay on %s: %s", overlay->base, said);
	rc = dir_move(draft, overlay->path, false);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", overlay->path, strerror(-rc));
	return 0;
}

int snapshot_make_overlays(struct records *r, const struct snapshot_overlay *overlays,
			   unsigned number, const char *xml, const char *libvirts,
			   struct vt_fail *fail)
{
	char draft[DIR_PATH_MAX];
	for (const struct snapshot_overlay *overlay = overlays; overlay; overlay = overlay->next)
		inventory_add_former(r->inventory, overlay->path, number, INVENTORY_PLANNED);
	int rc = records_write(r, xml, libvirts);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write the VM's records in %s: %s",
			       r->where.directory, strerror(-rc));
	rc = begin_draft(r, draft, fail);
	if (rc < 0)
		return rc;
	for (; overlays && rc == 0; overlays = overlays->next)
		rc = make_overlay(r, overlays, draft, fail);
	end_draft(r, draft);
	return rc;
}

/* ---- merging them ---------------------------------------------------------------------------- */

/* In the worst case, everything written since the snapshot fills holes of the base. */
uint64_t snapshot_growth_of_base(const struct records *r, const struct inventory_layer *layer)
{
	struct stat top, below;
	uint64_t disk_bytes;
	const struct vt_layer overlay = vt_layers_locate(r->where, layer->path);
	const struct vt_layer base = vt_layers_locate(r->where, layer->below->path);
	if (stat(overlay.now, &top) != 0)
		return 0;
	uint64_t written = (uint64_t)top.st_blocks * 512;
	if (stat(base.now, &below) != 0 ||
	    vt_image_disk_bytes(overlay.now, "qcow2", &disk_bytes) < 0)
		return written;
	uint64_t full = disk_bytes + disk_bytes / TABLES_SHARE;
	uint64_t allocated = MIN(full, (uint64_t)below.st_blocks * 512);
	return MIN(written, full - allocated);
}

/* A raw image is limited by its file system, and a qcow2 image by the size of its clusters. */
static int try_size(const struct records *r, const struct inventory_layer *base, uint64_t bytes,
		    struct vt_fail *fail)
{
	char draft[DIR_PATH_MAX], said[VT_SHELL_MAX] = "", name[VT_PATH_MAX];
	struct vt_image head = {.cluster = 0};
	int fd = open(base->path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	if (fd >= 0 && strcmp(base->format, "qcow2") == 0)
		vt_image_read(fd, &head, name);
	if (fd >= 0)
		close(fd);
	const char *options = VT_WORD("size=%" PRIu64, bytes);
	const char *with_clusters = VT_WORD("%s,cluster_size=%" PRIu64, options, head.cluster);
	if (begin_draft(r, draft, fail) < 0)
		return fail->code;
	bool fits = create_image(ARGV("/usr/bin/qemu-img", "create", "-q", "-f", base->format, "-o",
				      head.cluster ? with_clusters : options, draft),
				 said);
	end_draft(r, draft);
	if (fits)
		return 0;
	return vt_fail(fail, -EFBIG,
		       "%s could not take that size when its overlay is merged into it: %s",
		       base->path, said);
}

int snapshot_check_size(const struct records *r, const char *path, uint64_t bytes,
			struct vt_fail *fail)
{
	const struct inventory_layer *layer =
	    inventory_layer_in(inventory_disk_with(r->inventory, path), path);
	for (; layer && layer->below; layer = layer->below)
		if (layer->made_for && try_size(r, layer->below, bytes, fail) < 0)
			return fail->code;
	return 0;
}

/* ---- those that are left --------------------------------------------------------------------- */

int snapshot_remove_overlays(const struct records *r, const struct inventory_want *wants,
			     struct vt_fail *fail)
{
	for (const struct inventory_former *f = r->inventory->formers; f; f = f->next)
		if (inventory_may_delete(r->inventory, r->images, wants, f->path) &&
		    unlink(f->path) != 0)
			return vt_fail(fail, -errno, "cannot delete %s: %s", f->path,
				       strerror(errno));
	return 0;
}

const char *snapshot_abandoned_overlay(const struct records *r)
{
	for (const struct inventory_former *f = r->inventory->formers; f; f = f->next) {
		const struct image *image = NULL;
		if (f->made_for && f->fate == INVENTORY_ABANDONED)
			image = images_get(r->images, f->path);
		if (image && !image->empty)
			return f->path;
	}
	return NULL;
}
